<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import ConditionRows from './ConditionRows.vue'
import type { ownOf } from './own'

/** The fields with which a bureau defines a check of its own. */
const own = defineModel<ReturnType<typeof ownOf>>({ required: true })
const tables = useLoad(() => get('/api/cross-checks/tables'))
const names = computed(() => tables.data.value?.map(one => one.name) ?? [])
const fieldsOf = (table?: string) => tables.data.value?.find(one => one.name === table)?.fields.map(one => one.name) ?? []
const examples = {
  missing: '例如：用电用水里用电量大的单位，在排污许可证里没有。',
  sums: '例如：按单位、年度合计联单的移出量，统计值大于 100。',
  places: '例如：同一车架号的前后两次检验，发动机型号不等于对方的。',
  repeats: '例如：按车架号数一数号牌号码，统计值大于 1。',
  period: '例如：联单的接受日期早于移出日期。也可以与另一张表逐行对照。',
  peers: '例如：按行业取用电量的中位数，用电量大于统计值的 10 倍。',
  near: '例如：图斑离污染源档案里的单位不到 500 米。',
}
const countedLabels: Partial<Record<keyof typeof examples, string>> = { sums: '合计哪一列', repeats: '数哪一列有几种值', peers: '取哪一列的中位数', places: '按哪个时间排先后' }
const isPaired = computed(() => !countedLabels[own.value.shape])
const fields = computed(() => fieldsOf(own.value.table))
const otherFields = computed(() => (own.value.shape === 'places' ? fields.value : isPaired.value ? fieldsOf(own.value.with) : []))
const sharedFields = computed(() => fields.value.filter(name => !otherFields.value.length || otherFields.value.includes(name)))
const comparableFields = computed(() =>
  [...isPaired.value || otherFields.value.length ? [] : ['统计值'], ...fields.value, ...otherFields.value.map(name => `对方.${name}`)])
const options = (all: readonly string[]) => all.map(value => ({ value, label: value }))
</script>

<template>
  <div class="pairs">
    <FormField v-slot="{ id }" field="title" label="名称" required><el-input :id="id" v-model="own.title" maxlength="40" /></FormField>
    <FormField v-slot="{ id }" field="shape" label="要找什么" required>
      <el-select :id="id" v-model="own.shape">
        <el-option v-for="(shape, key) in words.CrossShape" :key="key" :value="key" :label="shape.word" />
      </el-select>
    </FormField>
  </div>
  <p class="hint">{{ examples[own.shape] }}</p>
  <div class="pairs">
    <FormField v-slot="{ id }" field="table" label="在哪张表里找" required><el-select :id="id" v-model="own.table" :options="options(names)" /></FormField>
    <FormField v-if="isPaired" v-slot="{ id }" field="with" label="对照的表" :required="own.shape !== 'period'">
      <el-select :id="id" v-model="own.with" clearable :options="options(names)" />
    </FormField>
    <FormField v-else v-slot="{ id }" field="counted" :label="countedLabels[own.shape] ?? ''" required>
      <el-select :id="id" v-model="own.counted" filterable :options="options(fields)" />
    </FormField>
    <FormField v-slot="{ id }" field="by" :label="isPaired ? '按哪几列对上' : '按哪几列分组'">
      <el-select :id="id" v-model="own.by" multiple filterable :options="options(sharedFields)" />
    </FormField>
    <FormField v-if="own.shape === 'near'" v-slot="{ id }" field="metres" label="距离（米）" required>
      <el-input-number :id="id" v-model="own.metres" :min="1" :max="50000" :precision="0" :value-on-clear="500" :controls="false" />
    </FormField>
  </div>
  <ConditionRows v-model="own.where" title="只看哪些行" :fields="fields" />
  <ConditionRows v-model="own.keep" :title="own.shape === 'missing' ? '对方的行还要满足什么，才算有' : '认定不符的条件'" :fields="comparableFields" />
  <FormField v-slot="{ id }" field="nextStep" label="怎样核查"><el-input :id="id" v-model="own.nextStep" maxlength="300" /></FormField>
</template>

<style scoped>
.pairs { display: grid; grid-template-columns: repeat(auto-fit, minmax(260px, 1fr)); gap: 0 var(--gap-3); } p { margin: 0 0 var(--gap-2); }
</style>
