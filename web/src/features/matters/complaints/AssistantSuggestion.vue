<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import type { Answer, BodyOf } from '@/api/served'
import AssistantProgress from '@/ui/assistant/AssistantProgress.vue'
import { useAssistant } from '@/ui/assistant/useAssistant'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

/** The assistant's suggestion of type, county and source. Nothing is written to the form until a person accepts it. */
type Field = 'kind' | 'county' | 'source'
const props = defineProps<{
  /** The id of a stored complaint, or the complaint that is being typed. */
  of: string | BodyOf<'post', '/api/complaints/suggestion'>
  /** The current values of the form. */
  chosen: Record<Field, string | null>
}>()
defineEmits<{ take: [field: Field, value: string, word: string] }>()
const assistant = useAssistant()
const suggestion = shallowRef<Answer<'/api/complaints/suggestion', 'post'>>()
const labels = [['kind', '类别'], ['county', '区县'], ['source', '企业']] as const
const rows = computed(() => labels.map(([field, label]) => ({ field, label, choice: suggestion.value?.[field] })))

function clearSuggestion() {
  assistant.cancel()
  suggestion.value = undefined
}
watch(() => JSON.stringify(props.of), clearSuggestion)

async function requestSuggestion() {
  clearSuggestion()
  const { of } = props
  suggestion.value = typeof of === 'string' ? await assistant.ask(`/api/complaints/${of}/suggestion`) : await assistant.ask('/api/complaints/suggestion', of)
}
</script>

<template>
  <section class="suggestion" aria-label="智能助手的建议">
    <div class="line">
      <el-button size="small" :disabled="assistant.busy.value" @click="requestSuggestion">请智能助手建议</el-button>
      <slot />
      <span v-if="suggestion" class="hint">由模型生成，可能有误，请对照来件核对。</span>
      <AssistantProgress :asking="assistant" />
    </div>
    <template v-if="suggestion">
      <p v-for="{ field, label, choice } in rows" :key="field" class="line">
        <span class="hint">{{ label }}</span>
        <span v-if="!choice" class="hint">暂无建议</span>
        <template v-else-if="!choice.value"><s>{{ plainText(choice.word) }}</s><StateTag word="不在可选范围内，不能采用" tone="bad" /></template>
        <template v-else>
          <span>{{ plainText(choice.word) }}{{ choice.note ? `（${choice.note}）` : '' }}</span>
          <StateTag v-if="chosen[field] === choice.value" word="与所填一致" tone="good" />
          <span v-else-if="typeof of === 'string' && field !== 'source'" class="hint">与登记内容不一致；如需修改，请点击页面上方的“更正”</span>
          <button v-else type="button" class="as-link" :aria-label="`采用建议的${label}`" @click="$emit('take', field, choice.value, choice.word)">采用</button>
        </template>
      </p>
    </template>
  </section>
</template>

<style scoped>
.suggestion { display: grid; gap: var(--gap-1); padding: 6px 10px; border-radius: var(--radius); background: var(--page); }
.line { display: flex; flex-wrap: wrap; align-items: center; gap: 2px var(--gap-3); overflow-wrap: anywhere; }
</style>
