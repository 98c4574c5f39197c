<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import { pairsText, sum, type Pairs } from './tried'

/** The thresholds inside one model. Running the model again over past data takes a while, so a trial starts only when the button is pressed. */
const props = defineProps<{ model: Schemas['WhatIfModel'], extent: { division?: string, segment?: string, from?: string, to?: string } }>()
const triedValues = defineModel<Pairs>({ required: true })
const emit = defineEmits<{ said: [outcome: string] }>()

const changedValues = (values: Partial<Pairs>): Pairs =>
  Object.fromEntries(props.model.thresholds.map(one => [one.key, values[one.key] ?? one.value] as const)
    .filter(([, value], at) => value !== props.model.thresholds[at]!.value))
const thresholdsQuery = computed(() => pairsText(changedValues(triedValues.value)))
const typedValues = ref<Partial<Pairs>>({})
watch(thresholdsQuery, () => {
  typedValues.value = Object.fromEntries(props.model.thresholds.map(one => [one.key, triedValues.value[one.key] ?? one.value]))
}, { immediate: true })

function apply() {
  const others = Object.entries(triedValues.value).filter(([key]) => !props.model.thresholds.some(one => one.key === key))
  triedValues.value = { ...Object.fromEntries(others), ...changedValues(typedValues.value) }
}

const load = useLoad(() => get(`/api/model-results/what-if/${props.model.code}`, { ...props.extent, thresholds: thresholdsQuery.value }), false)
watch(() => JSON.stringify([thresholdsQuery.value, props.extent]), () => {
  // Clears the result for the previous thresholds, which could be mistaken for the new result.
  load.data.value = undefined
  if (thresholdsQuery.value) void load.reload()
}, { immediate: true })

const outcome = computed(() => {
  if (!thresholdsQuery.value || !load.data.value) return []
  const { findings, kept, lost, sample, present, added, dropped } = load.data.value
  return [
    findings
      ? `已有的 ${findings} 项命中已复算 ${sum(kept) + sum(lost)} 项：保留 ${sum(kept)} 项，其中查实 ${kept.found} 项；`
      + `不再命中 ${sum(lost)} 项，其中查实 ${lost.found} 项、查无 ${lost.unfounded} 项。`
      : '该时段该模型无命中。',
    sample.outlets
      ? `重新核查 ${sample.of} 个排放口中的 ${sample.outlets} 个（${sample.from} 至 ${sample.to}）：命中由 ${present} 项变为 ${present + added - dropped} 项，新增 ${added} 项。`
      : '该范围内无可重新核查的排放口或整天的数据。',
  ]
})
watch(outcome, now => emit('said', now.join('')), { immediate: true })
</script>

<template>
  <section class="card">
    <h2>“{{ model.name }}”自己的阈值</h2>
    <form class="thresholds" novalidate @submit.prevent="apply">
      <label v-for="one in model.thresholds" :key="one.key">
        {{ one.word }}
        <el-input-number v-model="typedValues[one.key]" :min="one.least" :max="one.most" :step="10 ** -one.decimals" step-strictly :controls="false"
          :value-on-clear="one.value" :aria-label="one.word" />
        <span class="hint">现行 {{ one.value }}</span>
      </label>
      <el-button native-type="submit" :loading="load.loading.value">重新核查</el-button>
      <span v-if="load.loading.value" class="hint">正在逐个排放口核查，请稍候。</span>
    </form>
    <p v-if="!thresholdsQuery" class="hint">修改数值后点击“重新核查”，模型将按新阈值重新核查历史数据。<RouterLink :to="`/model-library?model=${model.code}`">判定方法</RouterLink></p>
    <LoadState v-else :load="load" :rows="3">
      <template #default="{ data }">
        <div class="outcome" role="status"><p v-for="sentence in outcome" :key="sentence">{{ sentence }}</p></div>
        <el-table v-if="data.rows.length" :data="data.rows" size="small" max-height="300">
          <TableColumn v-slot="{ row }" :of="data.rows" label="企业和排放口" min-width="320">
            <RouterLink :to="row.path">{{ plainText(row.enterprise) }}</RouterLink> {{ plainText(row.outlet) }}
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="data.rows" label="变化" width="96"><StateTag v-bind="words.ClueFate[row.fate]" /></TableColumn>
          <TableColumn v-slot="{ row }" :of="data.rows" label="实际的结论" width="120">
            <StateTag v-if="row.verdict" v-bind="words.ModelVerdict[row.verdict]" /><span v-else class="hint">未知</span>
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="data.rows" label="日期" width="124">{{ dayText(row.at) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="data.rows" label="现场情况" min-width="360" show-overflow-tooltip>
            {{ row.factor }}：{{ plainText(row.say) }}
          </TableColumn>
        </el-table>
        <p class="hint foot gap-above">仅复算部分命中，优先复算有核查结论的命中；由分钟数据得出的命中，以及按现行阈值也不再成立的命中，均不计入。起草后，法制人员的试算覆盖全部排放口。</p>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
h2, .thresholds { margin-bottom: var(--gap-2); }
.thresholds { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) var(--gap-6); }
label { display: flex; align-items: center; gap: var(--gap-2); } .el-input-number { width: 90px; }
.outcome { margin: var(--gap-3) 0; font-size: 16px; font-weight: 600; line-height: 26px; }
</style>
