<script setup lang="ts">
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { confirmAction, showPending, useBusy } from '@/ui/feedback'

/** Turns exceedances that were judged too late for an order into clues, one for each outlet and factor. */
const props = defineProps<{ ids: readonly string[] }>()
const emit = defineEmits<{ done: [] }>()
const router = useRouter()
const { busy, run } = useBusy()
async function raiseClues() {
  if (!await confirmAction(`是否将 ${props.ids.length} 项判定中的超标转为线索？同一排放口、同一因子的合并为一条，立案期限自今日起算。`, '转为线索')) return
  const result = await run(() => call('POST', '/api/clues/from-verdicts', { verdictIds: [...props.ids] }))
  if (!result) return
  showPending(`已登记 ${result.clues.length} 条线索${result.skipped ? `；另有 ${result.skipped} 项非超标，或已有督办单、线索` : ''}`)
  emit('done')
  await router.push(result.clues.length === 1 ? `/clues/${result.clues[0]!.id}` : '/clues')
}
</script>

<template>
  <el-button :loading="busy" :disabled="!ids.length" @click="raiseClues">转为线索</el-button>
</template>
