<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Answer } from '@/api/served'
import RequestButton from '@/ui/RequestButton.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'
import PublicityLines from './PublicityLines.vue'

/** Lists the follow-ups of a publication, with buttons that start new ones. */
const props = defineProps<{ file: Answer<'/api/publications/{id}'> }>()
const router = useRouter()
const load = useLoad(() => get(`/api/case-publicity/${props.file.head.caseId}`))
useLive('turns', () => void load.reload())
const lines = computed(() => load.data.value?.lines.filter(line => line.publicationId === props.file.head.id).slice(1) ?? [])
const base = computed(() => `/api/publications/${props.file.head.id}`)
const isPublicPenalty = computed(() => props.file.head.state === 'published' && !props.file.noPenalty)
const mayMakeTypical = computed(() => ['published', 'expired', 'repaired', 'notPublished'].includes(props.file.head.state) && !props.file.fallReason
  && !lines.value.some(line => line.path?.startsWith('/typical-cases/')))
const openCreated = (list: string, answer: unknown) => void router.push(`${list}/${(answer as { id: string }).id}`)
</script>

<template>
  <PublicityLines :lines="lines" />
  <p v-if="!lines.length" class="hint">处罚决定公开后，自动列入信用报送，并可据此发联合惩戒函、编为典型案例。</p>
  <p class="ways no-print in-row gap-above">
    <RequestButton v-if="isPublicPenalty" :path="`${base}/letters`" word="起草联合惩戒函" size="small" permission="publish" :initial="() => ({ replyBy: today(30) })"
      next="当事人、违法事实和处罚结果取自公开文本；经负责人签发后成文。" @done="answer => openCreated('/joint-letters', answer)" />
    <RequestButton v-if="mayMakeTypical" :path="`${base}/typical`" word="编为典型案例" size="small" permission="publish"
      @done="answer => openCreated('/typical-cases', answer)" />
    <RequestButton v-if="isPublicPenalty" :path="`${base}/repair`" word="登记信用修复申请" size="small" permission="publish" next="用于当事人书面提出的申请。"
      @done="answer => openCreated('/credit-repairs', answer)" />
  </p>
</template>
