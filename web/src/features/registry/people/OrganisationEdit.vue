<script setup lang="ts">
import { ref } from 'vue'
import { call, getAll } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import { fieldsIn } from '@/ui/formOptions'
import RequestFields from '@/ui/RequestFields.vue'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import { kindWord, type Organisation } from './person'

const props = defineProps<{
  organisation?: Organisation
  /** The initial form values for a new organisation. */
  proposed?: Schemas['ProposeOrganisationsProposal']
  editable: boolean
  /** Asks only for the details that appear on papers. */
  forPapers?: boolean
}>()
const emit = defineEmits<{ saved: [], cancel: [] }>()
const divisions = useDivisions()
const organisations = useLoad(() => getAll('/api/organisations'))
const initial: Partial<Organisation> | undefined = props.organisation ?? props.proposed
const terms = props.organisation?.entrustment
const model = ref({
  name: initial?.name ?? '', shortName: initial?.shortName ?? '', kind: initial?.kind ?? ('bureau' as const),
  division: initial?.division ?? divisions.chosen, documentPrefix: initial?.documentPrefix ?? '', parentId: initial?.parentId ?? null,
  address: initial?.address ?? '', phone: initial?.phone ?? '', creditCode: initial?.creditCode ?? null, closed: initial?.closed ?? false,
  reviewBody: initial?.reviewBody ?? '', court: initial?.court ?? '', bank: initial?.bank ?? '', version: initial?.version ?? 0,
  entrusted: !!terms, qualified: !!terms, entrustmentNumber: terms?.number ?? '', entrustedMatters: terms?.matters ?? '',
  entrustedPower: terms?.power ?? ('both' as const), entrustedFrom: terms?.from ?? null, entrustedUntil: terms?.until ?? null,
})
const unlessForPapers = { when: () => !props.forPapers }
const agencyOnly = { when: () => model.value.kind === 'bureau' || model.value.kind === 'branch' }
const entrustedOnly = { when: () => model.value.entrusted }
const fields = fieldsIn({
  path: '/api/organisations',
  overrides: {
    kind: { ...unlessForPapers, kind: 'radio', choices: kindWord }, division: unlessForPapers, parentId: unlessForPapers,
    creditCode: { hint: props.forPapers ? '可稍后补充。' : '' }, reviewBody: agencyOnly, court: agencyOnly, bank: agencyOnly,
    entrusted: { when: () => model.value.entrusted || !agencyOnly.when() }, entrustmentNumber: entrustedOnly, entrustedMatters: entrustedOnly,
    entrustedPower: entrustedOnly, entrustedFrom: entrustedOnly, entrustedUntil: entrustedOnly, qualified: entrustedOnly,
  },
})

async function save() {
  if (props.organisation) await call('PUT', `/api/organisations/${props.organisation.id}`, model.value)
  else await call('POST', '/api/organisations', model.value)
  showSuccess('已保存机构')
}
</script>

<template>
  <dl v-if="!editable && organisation" class="term-list">
    <dt>机构名称</dt>
    <dd>{{ plainText(organisation.name) }}</dd>
    <dt>类别</dt>
    <dd>{{ kindWord[organisation.kind] }}</dd>
    <dt>管辖区划</dt>
    <dd>{{ organisation.divisionName }}</dd>
    <dt>文书字头</dt>
    <dd>{{ organisation.documentPrefix || '无' }}</dd>
    <dt>上级</dt>
    <dd>{{ organisation.parent ?? '无' }}</dd>
    <dt>地址</dt>
    <dd>{{ plainText(organisation.address) || '未登记' }}</dd>
    <dt>电话</dt>
    <dd>{{ organisation.phone || '未登记' }}</dd>
    <template v-if="organisation.kind === 'bureau'">
      <dt>复议机关</dt>
      <dd>{{ organisation.reviewBody ?? '未登记' }}</dd>
      <dt>管辖法院</dt>
      <dd>{{ organisation.court ?? '未登记' }}</dd>
      <dt>缴款银行</dt>
      <dd>{{ organisation.bank ?? '未登记' }}</dd>
    </template>
    <template v-if="terms">
      <dt>委托书</dt>
      <dd>{{ plainText(terms.number) }}，{{ dayText(terms.from) }} 至 {{ dayText(terms.until) }}</dd>
    </template>
    <dt>在岗</dt>
    <dd>{{ organisation.people }} 人</dd>
  </dl>
  <FormPage v-else v-model="model" name="" :save="save" @saved="emit('saved')" @cancel="emit('cancel')">
    <RequestFields v-model="model" :fields="fields">
      <template #division="{ id }"><DivisionSelect :id="id" v-model="model.division" above /></template>
      <template #parentId="{ id }">
        <el-select :id="id" v-model="model.parentId" clearable filterable placeholder="无">
          <el-option v-for="one in (organisations.data.value ?? []).filter(other => other.id !== organisation?.id)" :key="one.id" :value="one.id"
            :label="plainText(one.name)" />
        </el-select>
      </template>
    </RequestFields>
    <el-checkbox v-if="organisation && !forPapers" v-model="model.closed">已撤销</el-checkbox>
  </FormPage>
</template>
