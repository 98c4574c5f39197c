<script setup lang="ts">
import { ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'

/** Shows the judging state of an import's measurements: a button to start judging, the progress, or a link to the verdicts. */
const props = defineProps<{ id: string, known?: Schemas['ImportJudging'] }>()
const judging = ref(props.known)
const loadProgress = async () => { judging.value = await get(`/api/imports/batches/${props.id}/judging`) }
const requestJudging = async () => { judging.value = await perform(() => call('POST', `/api/imports/batches/${props.id}/judge`)) ?? judging.value }
watch(() => props.known, (now) => { if (now) judging.value = now; else void loadProgress() }, { immediate: true })
useLive('imports', () => { if (!props.known || judging.value?.daysLeft) void loadProgress() })
</script>

<template>
  <span v-if="judging?.path" class="judging">
    <el-button v-if="!judging.asked" size="small" @click="requestJudging">判定本次导入</el-button>
    <template v-else-if="judging.daysLeft">
      正在判定 <el-progress :percentage="Math.floor(100 - judging.daysLeft / judging.days * 100)" :stroke-width="8" />
    </template>
    <template v-else>
      <RouterLink :to="judging.path">已判定，查看超标和预警 ›</RouterLink>
      <el-button link size="small" title="修改因子或限值后使用" @click="requestJudging">重新判定</el-button>
    </template>
  </span>
</template>

<style scoped>
.judging { display: inline-flex; align-items: center; gap: var(--gap-2); } .el-progress { width: 160px; }
</style>
