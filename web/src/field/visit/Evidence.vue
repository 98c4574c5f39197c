<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { minuteText, sizeText, toMillis } from '@/ui/format'
import { storeFile, storing } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import { files } from '../sending/held'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { little, roomLeft } from '../vault/room'
import { isUnfinished } from '../vault/store'
import Capture from './Capture.vue'
import ExhibitCard from './ExhibitCard.vue'
import Recorder from './Recorder.vue'
import Unfinished from './Unfinished.vue'

/** Lists each exhibit with what it shows and where it is stored, so that the officer can see that nothing is lost. */
const { book } = defineProps<{ book: Notebook }>()
const router = useRouter()
const { outlets } = book.setting.job
const [shownGroup, recording, freeBytes] = [ref<'all' | 'waiting' | 'confirmed'>('all'), ref<string>(), ref<number>()]
void roomLeft().then(left => { freeBytes.value = left })
const { busy, run } = useBusy()
const confirmedIds = computed(() => new Set(files.value.filter(file => file.confirmed).map(file => file.id)))
const groups = computed(() => {
  const all = [...book.visit.exhibits].reverse()
  return { all, waiting: all.filter(one => !confirmedIds.value.has(one.fileId)), confirmed: all.filter(one => confirmedIds.value.has(one.fileId)) }
})
const words = { all: '全部', waiting: '待传', confirmed: '已确认' }
const unfinishedFiles = computed(() => files.value.filter(file => file.notebookId === book.id && isUnfinished(file)
  && file.id !== recording.value && !storing.has(file.id)))
const openExhibit = (fileId: string) => router.push(`/visits/${book.id}/evidence/${fileId}`)

const saveHourlyData = () => run(async () => {
  const cell = (text: string) => `"${/^[=+\-@]/.test(text) ? "'" : ''}${text.replace(/"/g, '""')}"`
  const rows = outlets.flatMap(outlet => outlet.factors.flatMap(factor => factor.hours.map((value, at) =>
    [cell(outlet.name), cell(factor.name), minuteText(toMillis(outlet.from) + at * 3_600_000), value ?? '无有效数据', cell(factor.unit)].join())))
  const fileId = await storeFile(book, new File(['\ufeff排放口,因子,小时开始,小时均值,单位\r\n', rows.join('\r\n')], '自动监测小时值.csv'), 'paper', null)
  await book.add(() => ({ caption: { fileId, subject: '检查前 72 小时的自动监测小时值', proves: '检查前的排放情况', place: '监控平台', left: false } }))
})
</script>

<template>
  <Screen :title="`证据 ${groups.all.length} 份`" :back="`/visits/${book.id}`">
    <div class="pad">
      <div class="chips">
        <button v-for="(word, key) in words" :key="key" type="button" class="chip" :aria-pressed="shownGroup === key" @click="shownGroup = key">
          {{ word }} {{ groups[key].length }}
        </button>
      </div>
      <p v-if="freeBytes !== undefined && freeBytes < little" class="note">手机剩余空间约 {{ sizeText(freeBytes) }}，较长的录像可能无法保存。</p>
      <template v-if="!book.visit.closedAt"><Unfinished v-for="row in unfinishedFiles" :key="row.id" :book="book" :row="row" /></template>
      <ExhibitCard v-for="one in groups[shownGroup]" :key="one.fileId" :book="book" :exhibit="one" />
      <template v-if="!book.visit.closedAt">
        <Capture :book="book" word="从相册或文件加入" />
        <button v-if="outlets.length" type="button" class="plain" :disabled="busy" @click="saveHourlyData">将近 72 小时的监测数据存为证据</button>
      </template>
    </div>
    <template v-if="!book.visit.closedAt" #actions>
      <Capture :book="book" medium="film" word="录像" @stored="openExhibit" />
      <Capture :book="book" medium="photo" word="拍照" filled @stored="openExhibit" />
      <Recorder v-model="recording" :book="book" @stored="openExhibit" />
    </template>
  </Screen>
</template>

<style scoped>
.pad { gap: 10px; }
:deep(.actions .button) { padding: 4px; }
</style>
