<script setup lang="ts">
import { ref, watch } from 'vue'
import { get } from '@/api/client'
import { asProblem } from '@/api/problem'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { sendPair, type Errand, type Pair } from './send'

/** The free pairs of officers who could go today. Sending issues papers, so the button asks for confirmation. Sizes follow the surrounding text. */
const props = defineProps<{ errand: Errand }>()
const emit = defineEmits<{ /** Also after a refusal: the matter may have moved a step. */ tried: [sent: boolean] }>()

const offers = useLoad(() => get('/api/command/pairs', { taskId: props.errand.taskId ?? undefined, enterpriseId: props.errand.enterpriseId ?? undefined }))
watch(() => props.errand.version, () => offers.reload())
const confirmingId = ref('')
const busy = ref(false)
const refusal = ref('')

async function send(pair: Pair) {
  if (confirmingId.value !== pair.lead.personId) { confirmingId.value = pair.lead.personId; return }
  [busy.value, refusal.value] = [true, '']
  try {
    await sendPair(props.errand, pair)
  } catch (thrown) {
    const problem = asProblem(thrown)
    refusal.value = Object.values(problem.errors).flat()[0] ?? problem.message
  }
  [busy.value, confirmingId.value] = [false, '']
  emit('tried', !refusal.value)
}
</script>

<template>
  <div class="offers">
    <p v-if="refusal || offers.problem.value" class="fault" role="alert">{{ refusal || offers.problem.value?.message }}</p>
    <div v-for="(pair, at) in offers.data.value?.slice(0, 2)" :key="pair.lead.personId" class="pair">
      <span>
        <b>{{ plainText(`${pair.lead.name}、${pair.second.name}`) }}</b>
        <small>{{ confirmingId === pair.lead.personId ? '今日检查，签发检查审批表' : `${pair.unit}，${pair.free} 人可派` }}</small>
      </span>
      <button type="button" :class="{ filled: confirmingId ? confirmingId === pair.lead.personId : at === 0 }" :disabled="busy" @click="send(pair)">
        {{ confirmingId === pair.lead.personId ? '确认派出' : '派给以上人员' }}
      </button>
    </div>
    <p v-if="offers.data.value?.length === 0" class="muted">今日可派且符合条件的执法人员不足两名，请在任务中改期或另选人员。</p>
  </div>
</template>

<style scoped>
.pair { display: flex; align-items: center; justify-content: space-between; gap: .6em; padding: .45em 0; border-top: 1px solid var(--line); }
span { min-width: 0; line-height: 1.35; }
b, small { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
small { color: var(--ink-2); font-size: .87em; }
button {
  flex: none; padding: .35em .7em; border: .07em solid var(--accent); border-radius: var(--radius); background: none; color: var(--accent);
  font-weight: 600; cursor: pointer;
}
button.filled { background: var(--accent); color: var(--surface); }
button:disabled { opacity: .5; cursor: wait; }
p { padding: .3em 0; font-size: .87em; line-height: 1.35; }
</style>
