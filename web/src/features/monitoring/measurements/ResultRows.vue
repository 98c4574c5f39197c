<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { plainText, unitText } from '@/ui/format'
import { useLoad } from '@/ui/useLoad'
import NoiseFields from './NoiseFields.vue'

type Row = Schemas['ResultRow']

/** The results of one sample, a row for each factor. An empty form begins with the factors that were asked for, and each row shows its registered limit. */
const props = defineProps<{
  id?: string
  outletId?: string
  enterpriseId?: string
  point?: string
  medium?: Schemas['MeasuredMedium']
  /** The day of sampling, such as 2027-01-05. */
  day?: string
  /** The factors that the sample was taken for, separated by 、. */
  wanted?: string
}>()
const rows = defineModel<Row[]>({ required: true })

const names = computed(() => rows.value.map(row => row.factor.trim()).filter(Boolean).join('、'))
const load = useLoad(() => {
  const { outletId, enterpriseId, point, medium, day } = props
  return get('/api/measurements/factors', { outletId, enterpriseId, point, medium, day, wanted: names.value })
}, false)
const offerOf = (row: Row) => load.data.value?.wanted.find(offer => offer.typed === row.factor.trim())
const showsMore = ref(rows.value.some(row => row.reportedLimit || row.method || row.converted))
const showsConverted = computed(() => showsMore.value || rows.value.some(row => offerOf(row)?.converts))

if (rows.value.length === 0) {
  const wanted = (props.wanted ?? '').split(/[、，,；;\n]/).map(name => name.trim()).filter(Boolean)
  rows.value = props.medium === 'noise' ? [{ factor: '噪声', value: '' }] : (wanted.length ? wanted : ['']).map(factor => ({ factor, value: '' }))
}
watch(() => [names.value, props.outletId, props.day], () => void load.reload(), { immediate: true })

function changeRow(at: number, change: Partial<Row>) {
  rows.value = rows.value.map((row, index) => (index === at ? { ...row, ...change } : row))
}

function describeLimit(row: Row) {
  const offer = offerOf(row)
  if (!offer) return ''
  if (offer.limit) return `限值 ${offer.limit} ${unitText(offer.unit)}（${plainText(offer.source ?? '')}）${offer.converts ? '，按折算浓度判定' : ''}`
  return offer.unit === null ? '因子表中无该项目，请核对名称；如确为表外项目，请填写单位。' : '未登记限值，登记结果后可选择执行标准。'
}
</script>

<template>
  <div :id="id" class="result-rows">
    <template v-if="medium === 'noise'">
      <NoiseFields v-for="(row, at) in rows" :key="at" :model-value="row" :offers="load.data.value" @update:model-value="changeRow(at, $event)" />
    </template>
    <template v-else>
      <div v-for="(row, at) in rows" :key="at" class="row">
        <div class="cells">
          <el-select :model-value="row.factor" filterable allow-create default-first-option placeholder="项目" aria-label="监测项目"
            @update:model-value="changeRow(at, { factor: $event, unit: undefined })">
            <el-option v-for="offer in load.data.value?.limited" :key="offer.name" :value="offer.name" />
          </el-select>
          <el-input :model-value="row.value" placeholder="结果，如 3.40 或 0.06L" :aria-label="`${row.factor}的结果`"
            @update:model-value="changeRow(at, { value: $event })" />
          <el-input :model-value="row.unit ?? offerOf(row)?.unit ?? ''" :placeholder="offerOf(row)?.unit === '' ? '无量纲' : offerOf(row)?.unit ?? '单位'"
            :aria-label="`${row.factor}的单位`" @update:model-value="changeRow(at, { unit: $event })" />
          <button type="button" class="as-link" :aria-label="`删除${row.factor}所在行`" @click="rows = rows.filter((_, index) => index !== at)">删去</button>
        </div>
        <div v-if="showsConverted" class="cells more">
          <el-input :model-value="row.converted ?? ''" placeholder="折算浓度" :aria-label="`${row.factor}的折算浓度`"
            @update:model-value="changeRow(at, { converted: $event })" />
          <el-input-number :model-value="row.oxygen ?? null" :controls="false" :min="0" :max="21" placeholder="实测氧含量（%）"
            :aria-label="`${row.factor}的实测氧含量`" @update:model-value="changeRow(at, { oxygen: $event })" />
          <template v-if="showsMore">
            <el-input :model-value="row.reportedLimit ?? ''" placeholder="报告所列限值" :aria-label="`${row.factor}的报告所列限值`"
              @update:model-value="changeRow(at, { reportedLimit: $event })" />
            <el-input :model-value="row.method ?? ''" placeholder="分析方法" :aria-label="`${row.factor}的分析方法`"
              @update:model-value="changeRow(at, { method: $event })" />
          </template>
        </div>
        <p class="hint">{{ describeLimit(row) }}</p>
      </div>
      <p class="in-row-wide">
        <button type="button" class="as-link" @click="rows = [...rows, { factor: '', value: '' }]">添加项目</button>
        <button v-if="!showsMore" type="button" class="as-link" @click="showsMore = true">填写折算浓度、报告所列限值或分析方法</button>
      </p>
    </template>
  </div>
</template>

<style scoped>
.result-rows, .row { display: flex; flex-direction: column; gap: var(--gap-1); }
.cells { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 4fr) minmax(0, 2fr) auto; gap: var(--gap-2); align-items: center; }
.more { grid-template-columns: repeat(4, minmax(0, 1fr)); }
.more .el-input-number { width: 100%; }
.hint { font-size: 12px; }
</style>
