<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { get } from '@/api/client'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormField from '@/ui/FormField.vue'
import { plainText } from '@/ui/format'
import type { Basis } from './cause'
import ConditionEdit from './ConditionEdit.vue'

/** The fields shared by all tiers of one legal basis. */
const props = defineProps<{ editing: boolean, regimes: Readonly<Record<string, string>>, area: string | null | undefined, tier: number }>()
const basis = defineModel<Basis>({ required: true })

const successor = computed(() => basis.value.successor?.split('/')[0])
const facts = computed(() => {
  const one = basis.value
  return [
    ['法规种类', props.regimes[one.regime]], ['适用区域', props.area], ['适用的行为日期', `${one.from ?? '不限'} 至 ${one.until ?? '今'}`], ['情形', one.itemName],
    ['案件名称', `某公司${one.tiers[props.tier]?.title ?? one.title ?? ''}案`], ['责令的内容', one.orders ?? '责令改正'], ['处罚机关', one.authority],
    ['涉嫌犯罪', one.crime ? '此类行为可能构成犯罪' : null], ['此后', one.successor === 'none' ? '不再处罚' : null], ['说明', one.note],
  ].filter((fact): fact is [string, string] => Boolean(fact[1]))
})

const causes = shallowRef<readonly { id: string, name: string }[]>([])
const searchCauses = (q: string) => { void get('/api/causes', { q, size: 20 }).then(page => { causes.value = page.items }, () => {}) }
const dateProps = { 'type': 'date', 'value-format': 'YYYY-MM-DD', 'value-on-clear': null } as const
</script>

<template>
  <div v-if="editing" class="form">
    <FormField v-slot="{ id }" field="regime" label="法规种类">
      <el-select :id="id" v-model="basis.regime"><el-option v-for="(word, key) in regimes" :key="key" :value="key" :label="word" /></el-select>
    </FormField>
    <FormField v-if="basis.regime === 'local'" v-slot="{ id }" field="area" label="适用区域" required>
      <DivisionSelect :id="id" v-model="basis.area" above />
    </FormField>
    <FormField v-slot="{ id }" field="from" label="施行日期" :required="basis.regime === 'local'">
      <el-date-picker :id="id" v-model="basis.from" v-bind="dateProps" />
    </FormField>
    <FormField v-slot="{ id }" field="until" label="最后一日">
      <el-date-picker :id="id" v-model="basis.until" v-bind="dateProps" placeholder="废止或修改时填写" />
    </FormField>
    <FormField v-if="basis.until" v-slot="{ id }" field="successor" label="此后适用的案由">
      <el-select :id="id" v-model="basis.successor" filterable remote :remote-method="searchCauses" clearable :value-on-clear="null" placeholder="本案由的新依据">
        <el-option value="none" label="不再处罚" />
        <el-option v-if="basis.successor && successor !== 'none'" :value="basis.successor" :label="`案由 ${successor}`" />
        <el-option v-for="one in causes.filter(cause => cause.id !== basis.successor)" :key="one.id" :value="one.id" :label="`${one.id} ${one.name}`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="title" label="案件名称用语" required>
      <el-input :id="id" v-model="basis.title" maxlength="40" placeholder="“某公司……案”中的案由表述" />
    </FormField>
    <FormField v-if="tier > 0 && basis.tiers[tier]" v-slot="{ id }" field="tierTitle" label="本档另用的案件名称">
      <el-input :id="id" v-model="basis.tiers[tier]!.title" maxlength="40" placeholder="相同时无需填写" />
    </FormField>
    <FormField v-slot="{ id }" field="itemName" label="情形">
      <el-input :id="id" v-model="basis.itemName" maxlength="100" placeholder="同种法规有多条依据时填写" />
    </FormField>
    <FormField v-slot="{ id }" field="orders" label="责令的内容"><el-input :id="id" v-model="basis.orders" maxlength="300" placeholder="责令改正" /></FormField>
    <FormField v-slot="{ id }" field="dailyFine" label="按日连续处罚">
      <el-select :id="id" v-model="basis.dailyFine" placeholder="未写明">
        <el-option :value="true" label="拒不改正的可以" /><el-option :value="false" label="不适用" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="authority" label="处罚机关">
      <el-input :id="id" v-model="basis.authority" maxlength="300" placeholder="与其他部门有分工时填写" />
    </FormField>
    <FormField v-slot="{ id }" field="note" label="说明" class="whole"><el-input :id="id" v-model="basis.note" maxlength="300" /></FormField>
    <div class="whole">
      <el-checkbox v-model="basis.crime">此类行为可能构成犯罪</el-checkbox>
      <el-checkbox v-model="basis.higherLevel">市、县生态环境部门无权处罚</el-checkbox>
    </div>
    <div v-for="(ground, at) in basis.detention" :key="at" class="whole ground">
      <el-input v-model="ground.article" size="small" maxlength="300" placeholder="移送拘留的条款" aria-label="移送拘留的条款" />
      <ConditionEdit :model-value="ground" label="移送拘留" />
      <button type="button" class="as-link" @click="basis.detention.splice(at, 1)">删除</button>
    </div>
    <p class="whole"><button type="button" class="as-link" @click="basis.detention.push({ article: '', if: null, when: null })">＋ 移送拘留的条款</button></p>
  </div>
  <dl v-else class="term-list small-text">
    <template v-for="[label, text] in facts" :key="label"><dt>{{ label }}</dt><dd>{{ plainText(text) }}</dd></template>
    <template v-if="successor && successor !== 'none'">
      <dt>此后</dt><dd>按<RouterLink :to="`/causes/${successor}`">案由 {{ successor }}</RouterLink> 处罚</dd>
    </template>
  </dl>
</template>

<style scoped>
.form { display: grid; grid-template-columns: repeat(auto-fill, minmax(176px, 1fr)); gap: var(--gap-2) var(--gap-3); }
.form :deep(.el-date-editor.el-input) { width: 100%; }
.whole { grid-column: 1 / -1; }
.ground { display: grid; grid-template-columns: 2fr 1fr 2fr auto; gap: var(--gap-2); }
</style>
