<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Fine } from './cause'
import { optionsOf } from '@/ui/tone'

/** The range of a fine and its basis of calculation. */
defineProps<{ label: string }>()
const fine = defineModel<Fine>({ required: true })

const bases = {
  yuan: '按金额', yuan_per_time: '每次', yuan_per: '每台、每吨等', times_of_disposal_cost: '处置费用的倍数', times_of: '其他数额的倍数',
  percent_of_total_investment: '总投资额的百分比', percent_of: '其他数额的百分比',
}
const unit = computed(() => (fine.value.basis.startsWith('percent') ? '%' : fine.value.basis.startsWith('times') ? '倍' : '元'))
const needsBaseName = computed(() => ['yuan_per', 'times_of', 'percent_of'].includes(fine.value.basis))
const bounds = [['floor', '基数不足时按'], ['least', '结果不低于'], ['most', '结果不超过']] as const
const isBoundsOpen = ref(false)
const showsBounds = computed(() => isBoundsOpen.value || bounds.some(([key]) => fine.value[key] !== null))
</script>

<template>
  <el-select v-model="fine.basis" size="small" :aria-label="`${label}的计算方式`" :options="optionsOf(bases)" />
  <el-input v-if="needsBaseName" v-model="fine.of" size="small" maxlength="60" :placeholder="unit === '元' ? '单位，如：台' : '基数，如：违法所得'"
    :aria-label="`${label}的基数`" />
  <span class="pair">
    <el-input-number v-model="fine.min" size="small" :controls="false" :min="0" placeholder="最低" :aria-label="`${label}的最低额`" />～
    <el-input-number v-model="fine.max" size="small" :controls="false" :min="0" placeholder="最高" :aria-label="`${label}的最高额`" />{{ unit }}
  </span>
  <template v-if="showsBounds">
    <span v-for="[key, word] in bounds" :key="key" class="pair">
      {{ word }}<el-input-number v-model="fine[key]" class="money" size="small" :controls="false" :min="0" :aria-label="`${label}${word}`" />元
    </span>
  </template>
  <button v-else-if="fine.basis !== 'yuan'" type="button" class="as-link" @click="isBoundsOpen = true">另有最低、最高限额</button>
</template>

<style scoped>
.pair { display: flex; align-items: center; gap: var(--gap-1); white-space: nowrap; }
.pair > .el-input-number { flex: 1; width: auto; min-width: 0; }
.pair :deep(.el-input-number .el-input__wrapper) { padding: 1px 4px; }
.as-link { text-align: left; }
</style>
