<script setup lang="ts">
import { computed, onBeforeUnmount, ref } from 'vue'
import { useRoute } from 'vue-router'
import { fullText, sizeText } from '@/ui/format'
import { original } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import { mediumWords, type Caption } from '../notebook/notes'
import FileState from '../sending/FileState.vue'
import Entry from '../ui/Entry.vue'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import Glimpse from './Glimpse.vue'

/** What an exhibit shows and proves (评查细则 item 5). The file itself never changes. */
const { book } = defineProps<{ book: Notebook }>()
const fileId = String(useRoute().params.file)
const previousPath = (history.state as { back?: string } | null)?.back
const isClue = book.visit.sighted?.secondId === null
const [excludeLabel, includeLabel] = isClue ? ['不采用', '恢复采用'] : ['不列入笔录', '重新列入笔录']
const back = isClue ? `/found/${book.id}` : previousPath?.startsWith(`/visits/${book.id}`) && !previousPath.includes('/evidence/') ? previousPath
  : `/visits/${book.id}/evidence`
const exhibit = computed(() => book.visit.exhibits.find(one => one.fileId === fileId))
// Without a checklist, the interview follows the photos.
const offersInterview = book.writes && !isClue && !book.followsForm && !book.visit.closedAt && book.visit.content.interviews.length === 0
const address = ref('')
const { busy, run } = useBusy()

const saveCaption = (change: Partial<Caption>) => book.add(() => {
  const { subject, proves, place, left } = exhibit.value!
  return { caption: { fileId, subject, proves, place, left, ...change } }
})
const play = () => run(async () => {
  const { medium, name } = exhibit.value!
  address.value = URL.createObjectURL(await original(book, exhibit.value!,
    `${medium === 'film' ? 'video' : 'audio'}/${name.endsWith('.webm') ? 'webm' : 'mp4'}`))
})
onBeforeUnmount(() => URL.revokeObjectURL(address.value))
</script>

<template>
  <Screen :title="exhibit ? mediumWords[exhibit.medium] : '证据'" :back="back" white>
    <div v-if="exhibit" class="pad">
      <video v-if="address && exhibit.medium === 'film'" :src="address" controls autoplay playsinline />
      <audio v-else-if="address" :src="address" controls autoplay />
      <template v-else>
        <Glimpse v-if="exhibit.medium === 'photo' || exhibit.medium === 'film'" :book="book" :exhibit="exhibit" class="large" at-once />
        <button v-if="exhibit.medium === 'film' || exhibit.medium === 'sound'" type="button" class="button" :disabled="busy" @click="play">播放</button>
      </template>
      <FileState :id="fileId" />
      <p v-if="book.visit.closedAt">{{ exhibit.subject }}：{{ exhibit.proves }}</p>
      <template v-else>
        <Entry :label="exhibit.medium === 'sound' ? '录音内容摘要' : exhibit.medium === 'paper' ? '名称及提供人' : '拍摄对象'" :value="exhibit.subject"
          :lines="exhibit.medium === 'sound' ? 3 : undefined" :save="subject => saveCaption({ subject })" />
        <Entry label="证明内容" :value="exhibit.proves" :lines="2" :save="proves => saveCaption({ proves })" />
        <Entry label="地点" :value="exhibit.place" :placeholder="book.visit.content.place" :save="place => saveCaption({ place })" />
        <button type="button" class="plain" @click="saveCaption({ left: !exhibit.left })">{{ exhibit.left ? includeLabel : `${excludeLabel}（原件仍然保留）` }}</button>
      </template>
      <p class="hint">{{ fullText(exhibit.at) }}，{{ exhibit.name }}，{{ sizeText(exhibit.size) }}<br>SHA-256 {{ exhibit.sha256 }}</p>
    </div>
    <template #actions>
      <RouterLink v-if="offersInterview" :to="`/visits/${book.id}/talks/0`" class="button" replace>取证完毕，开始询问</RouterLink>
      <RouterLink :to="back" class="button filled" replace>完成</RouterLink>
    </template>
  </Screen>
</template>

<style scoped>
video, audio, .large { width: 100%; }
video, .large { height: 230px; }
.large :deep(img) { object-fit: contain; }
</style>
