<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Handbook } from '../handbook'
import type { Reckoning } from '../reckon'
import { cycleOf, ductOf } from '../sampleCount'
import Reckoned from './Reckoned.vue'

const props = defineProps<{ handbook: Handbook }>()
const [isGas, hours, diameter] = [ref(false), ref(''), ref('')]
const plainResult = (result: string, ...working: string[]): Reckoning => ({ outcome: 'open', result, working })

const waterResult = computed(() => {
  const { cycles, leastSamples } = props.handbook.waterSampling
  const cycle = cycleOf(hours.value, cycles)
  if (!cycle) return plainResult('生产周期请填大于 0 的小时数')
  return plainResult(`每个生产${hours.value.trim() ? '周期' : '日'}至少 ${leastSamples} 次`, `两次间隔不小于 ${cycle.apartHours} 小时`, '如排污许可证或排放标准已规定频次，按其规定')
})
const stackResult = computed(() => {
  const { ducts, samplesInHour } = props.handbook.stackSampling
  const duct = ductOf(diameter.value, ducts)
  if (!duct) return diameter.value ? plainResult('直径请填大于 0 的米数') : undefined
  const rings = duct.rings ? `颗粒物采样分 ${duct.rings} 个等面积环` : '取烟道中心'
  return plainResult(`${duct.samplingPoints} 个测点`, rings, `连续采样 1 小时，或 1 小时内等间隔采 ${samplesInHour} 个样品取平均`)
})
</script>

<template>
  <div class="chips">
    <button type="button" class="chip" :aria-pressed="!isGas" @click="isGas = false">废水</button>
    <button type="button" class="chip" :aria-pressed="isGas" @click="isGas = true">废气</button>
  </div>
  <label v-if="isGas" class="field">圆形烟道直径，米<input v-model="diameter" inputmode="decimal"></label>
  <label v-else class="field">生产周期，小时；稳定连续生产时不填<input v-model="hours" inputmode="decimal"></label>
  <Reckoned :reckoning="isGas ? stackResult : waterResult" :sources="[isGas ? handbook.stackSampling : handbook.waterSampling]" />
</template>
