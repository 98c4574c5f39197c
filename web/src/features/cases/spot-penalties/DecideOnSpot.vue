<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayOfCell, plainText, today } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import CausePicker from '../cause-selection/CausePicker.vue'
import PenaltyFields from '../cause-selection/PenaltyFields.vue'
import { pickedOf, TYPED } from '../cause-selection/pick'
import { yuan } from '../ordinary/case'
import { partyFaults, partyTyped } from '../ordinary/party'
import PartyFields from '../ordinary/PartyFields.vue'
import PartyHistory from '../party/PartyHistory.vue'

/** 简易程序: the steps of an on-the-spot penalty, in order. */
const router = useRouter()
const page = usePage(() => '当场处罚')
const path = `/api/clues/${page.param('clue')}/spot-penalty` as const
const model = ref({
  secondOfficerId: '', certificatesShown: false, factsCertain: false, facts: '', party: partyTyped(), cause: pickedOf(), violated: '',
  basis: '', warning: false, fine: undefined as number | undefined, rightsTold: false, statement: '', finding: '', receiver: '', refusedToSign: false,
  anotherAct: '', ground: '' as Schemas['CashGround'] | '', receiptNo: '', note: '', landsOn: null as string | null, actTo: null as string | null,
  obstacle: '' as NonNullable<Schemas['CashObstacle']> | '',
  decree: '', provides: { fineMin: null as number | null, fineMax: null as number | null, shall: [] as string[], may: [] as string[] },
})
const load = useLoad(() => get(path, model.value.actTo ? { actTo: model.value.actTo } : {}))
watch(() => model.value.actTo, day => { if (day && (day !== load.data.value?.clue.actTo || load.loading.value)) void load.reload() })
watch(load.data, (draft, before) => {
  // A later response brings the legal bases for another day and must not overwrite the user's input.
  if (!draft || before) return
  model.value.actTo = draft.clue.actTo
  model.value.facts = draft.clue.facts
  model.value.secondOfficerId = draft.colleagues.find(one => draft.clue.officers.some(crew => crew.personId === one.personId))?.personId ?? ''
  model.value.party = partyTyped(draft.clue.party)
})
const isCitizen = computed(() => model.value.party.form === 'naturalPerson' || model.value.party.form === 'individualBusiness')
const fineLimit = computed(() => (isCitizen.value ? load.data.value?.limits.person : load.data.value?.limits.organisation) ?? 0)

const check = ({ party, cause, actTo }: typeof model.value) => ({
  ...partyFaults(party), actTo: actTo ? undefined : ['请填写违法行为终了日'],
  basisKey: cause.tier || cause.code === TYPED ? undefined : ['请选择案由和档次，或自填依据'],
})

/** The party may have been fined for this act already. */
const mayBeFinedTwice = ref(false)
let penaltyId = ''
async function save() {
  const { cause, fine, ground, receiptNo, note, landsOn, obstacle, ...rest } = model.value
  penaltyId = (await call('POST', path, {
    ...rest, fine: fine ?? null, basisKey: cause.tier || null,
    cash: fine && ground ? { ground, receiptNo, note, landsOn: ground === 'remote' ? landsOn : null, obstacle: obstacle || null } : null,
  }).catch((thrown: unknown) => {
    mayBeFinedTwice.value ||= ['act-twice', 'act-maybe-twice'].includes(asProblem(thrown).code)
    throw thrown
  })).id
}
async function openPenalty() {
  await load.reload()
  await router.push(`/spot-penalties/${penaltyId}`)
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="data.penaltyId" class="card">该线索已当场处罚。<RouterLink :to="`/spot-penalties/${data.penaltyId}`">打开决定</RouterLink></p>
      <p v-else-if="data.tooLate" class="card">{{ data.tooLate }}<RouterLink :to="`/clues/${data.clue.clueId}`">打开线索</RouterLink></p>
      <FormPage v-else v-model="model" :name="`on-spot-${data.clue.clueId}`" :title="`当场处罚：${plainText(data.clue.party.name)}`" verb="作出决定"
        next="生成有编号的决定书和笔录，请当场打印、签名并交付。" :save="save" :check="check" @saved="openPenalty" @cancel="page.close()">
        <FormField v-slot="{ id }" field="secondOfficerId" label="另一名执法人员" required>
          <el-select :id="id" v-model="model.secondOfficerId" filterable placeholder="请选择">
            <el-option v-for="one in data.colleagues" :key="one.personId" :value="one.personId" :label="`${one.name}（${one.certificate}）`" />
          </el-select>
        </FormField>
        <FormField v-slot="{ id }" field="certificatesShown" label="出示证件" required>
          <el-checkbox :id="id" v-model="model.certificatesShown">两人均已向当事人出示执法证件</el-checkbox>
        </FormField>
        <PartyHistory :history="data.clue.party.history" />
        <PartyFields v-model="model.party" :on-site="data.clue.onSite" complete />
        <FormField v-slot="{ id }" field="facts" label="违法事实" required><el-input :id="id" v-model="model.facts" type="textarea" :rows="3" /></FormField>
        <FormField v-slot="{ id }" field="factsCertain" label="事实确凿" required>
          <el-checkbox :id="id" v-model="model.factsCertain">违法事实已当场查清，当事人无尚待核实的异议</el-checkbox>
        </FormField>
        <FormField v-slot="{ id }" field="actTo" label="违法行为终了日" required hint="法律依据按终了日选取；行为仍在继续时填今天。早于今天的日期将写入决定书">
          <el-date-picker :id="id" v-model="model.actTo" value-format="YYYY-MM-DD" :disabled-date="(cell: Date) => dayOfCell(cell) > today()" />
        </FormField>
        <FormField v-slot="{ id }" field="basisKey" label="依据" required hint="仅可选择罚款下限不超过当场处罚限额的档次">
          <CausePicker :id="id" v-model="model.cause" :facts="model.facts" :act-day="data.clue.actTo" :element="data.clue.element"
            :suggested="data.clue.suggestedCauses" :form="model.party.form" :only="data.bases.map(one => one.key)" with-tiers>
            <template #typed>
              <FormField v-slot="{ id: typedId }" field="basis" label="其他依据" required hint="请对照行为发生时施行的原文，填写条款及其规定的罚款幅度和处罚种类（含警告）">
                <div class="more">
                  <el-input :id="typedId" v-model="model.violated" placeholder="违反的条款，例如：某条例第10条" />
                  <el-input v-model="model.basis" placeholder="处罚的条款，例如：某条例第30条" aria-label="处罚的条款" />
                  <el-input v-model="model.decree" placeholder="依据为办法、规定时填写令号，例如：某省人民政府令第200号" aria-label="公布该规章的令号" maxlength="60" />
                </div>
              </FormField>
              <PenaltyFields v-model="model.provides" field="provides" />
            </template>
          </CausePicker>
        </FormField>
        <FormField v-slot="{ id }" field="fine" label="处罚" required :hint="`当场罚款不超过 ${yuan(fineLimit)}`">
          <p class="line">
            罚款 <el-input-number :id="id" v-model="model.fine" class="money" :controls="false" /> 元 <el-checkbox v-model="model.warning">警告</el-checkbox>
          </p>
        </FormField>
        <FormField v-if="mayBeFinedTwice || model.anotherAct" v-slot="{ id }" field="anotherAct" label="不是同一违法行为的理由" required>
          <el-input :id="id" v-model="model.anotherAct" type="textarea" :rows="2" maxlength="500" />
        </FormField>
        <FormField v-slot="{ id }" field="rightsTold" label="告知" required>
          <el-checkbox :id="id" v-model="model.rightsTold">已说明事实、拟作的处罚和依据，并告知陈述、申辩权利</el-checkbox>
        </FormField>
        <FormField v-slot="{ id }" field="statement" label="当事人的陈述、申辩" required hint="无意见时也须注明">
          <el-input :id="id" v-model="model.statement" type="textarea" :rows="2" />
        </FormField>
        <FormField v-slot="{ id }" field="finding" label="是否采纳及理由" required><el-input :id="id" v-model="model.finding" /></FormField>
        <FormField v-slot="{ id }" field="receiver" label="签收人" required>
          <p class="line"><el-input :id="id" v-model="model.receiver" /><el-checkbox v-model="model.refusedToSign">拒绝签收</el-checkbox></p>
        </FormField>
        <FormField v-if="model.fine" v-slot="{ id }" field="cash" label="当场收缴" :hint="`小额指 ${yuan(data.limits.cash)}以下；如不选择，由当事人到银行缴纳`">
          <el-select :id="id" v-model="model.ground" clearable placeholder="不当场收缴" :options="optionsOf(words.CashGround)" />
          <div v-if="model.ground" class="more">
            <el-input v-model="model.receiptNo" placeholder="财政专用票据号" aria-label="财政专用票据号" />
            <el-select v-if="model.ground === 'hardToCollect'" v-model="model.obstacle" placeholder="难以执行的原因" aria-label="难以执行的原因"
              :options="optionsOf(words.CashObstacle)" />
            <el-input v-if="model.ground !== 'small'" v-model="model.note" placeholder="具体情形" aria-label="具体情形" />
            <el-date-picker v-if="model.ground === 'remote'" v-model="model.landsOn" value-format="YYYY-MM-DD" placeholder="在水上收缴时的抵岸日期" aria-label="抵岸日期" />
          </div>
        </FormField>
      </FormPage>
    </template>
  </LoadState>
</template>

<style scoped>
.more { display: grid; gap: var(--gap-1); margin-top: var(--gap-1); } .line { display: flex; gap: var(--gap-2); align-items: center; white-space: nowrap; }
.line .el-checkbox { flex: none; }
</style>
