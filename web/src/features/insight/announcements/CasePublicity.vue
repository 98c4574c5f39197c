<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import { useLoad } from '@/ui/useLoad'
import { shortText } from '@/ui/format'
import PublicityLines from '../publication/PublicityLines.vue'

/** On the page of a case, shows the published information about the case and the notices that can be posted now. */
const props = defineProps<{ file: { case: { id: string, version: number } } }>()
const session = useSession()
const load = useLoad(() => get(`/api/case-publicity/${props.file.case.id}`))
watch(() => props.file.case.version, () => void load.reload())
const offers = computed(() => {
  const [view, base] = [load.data.value, `/api/case-publicity/${props.file.case.id}`]
  if (!view || !session.may('serveDocuments')) return []
  return [
    ...(view.hearing ? [{ path: `${base}/hearing`, word: `公告 ${shortText(view.hearing)} 的听证` }] : []),
    ...view.unserved.map(paper => ({ path: `${base}/papers/${paper.paperId}`, word: `公告送达${paper.name}` })),
  ]
})
const chosenOffer = ref<{ path: string, word: string }>()
const isFormOpen = ref(false)
</script>

<template>
  <section v-if="offers.length || load.data.value?.lines.length" class="card">
    <h2>公示</h2>
    <PublicityLines :lines="load.data.value?.lines ?? []" />
    <p v-if="offers.length" class="offers no-print">
      <button v-for="offer in offers" :key="offer.path" type="button" class="as-link" @click="chosenOffer = offer; isFormOpen = true">{{ offer.word }}</button>
    </p>
    <RequestForm v-model:open="isFormOpen" :path="chosenOffer?.path ?? ''" :title="chosenOffer?.word ?? ''" verb="发布公告" next="公告立即在公开网站发布，不含违法事实，到期自动撤下。"
      @done="load.reload()" />
  </section>
</template>

<style scoped>
.offers { display: flex; flex-wrap: wrap; gap: var(--gap-2) var(--gap-6); margin: var(--gap-2) 0 0; }
</style>
