<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { perform, confirmAction, showPending } from '@/ui/feedback'

/** Exceedances that were judged too late for an order become clues, one for each outlet and factor. */
const props = defineProps<{ ids: readonly string[] }>()
const emit = defineEmits<{ done: [] }>()
const router = useRouter()
const busy = ref(false)
async function raise() {
  if (!await confirmAction(`把 ${props.ids.length} 项判定中的超标转为线索？同一排放口、同一因子的合为一条，立案期限从今天起算。`, '转为线索')) return
  busy.value = true
  const raised = await perform(() => call('POST', '/api/clues/from-verdicts', { verdictIds: [...props.ids] }))
  busy.value = false
  if (!raised) return
  showPending(`登记了 ${raised.clues.length} 条线索${raised.skipped ? `；另有 ${raised.skipped} 项不是超标，或者已有督办单、线索` : ''}`)
  emit('done')
  await router.push(raised.clues.length === 1 ? `/clues/${raised.clues[0]!.id}` : '/clues')
}
</script>

<template>
  <el-button :loading="busy" :disabled="!ids.length" @click="raise">转为线索</el-button>
</template>
