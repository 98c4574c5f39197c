<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import type { StoredFile } from '@/api/served'
import { upload } from '@/api/upload'
import { asked } from '@/ui/answers'
import RecordingPanel from '@/features/matters/recordings/RecordingPanel.vue'
import { whereAmI, type Whereabouts } from '@/features/matters/tasks/task'
import DateTimeText from '@/ui/DateTimeText.vue'
import FormField from '@/ui/FormField.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { reportUploads } from '@/ui/uploads'
import { isoText, plainText } from '@/ui/format'
import { tooOld } from './photo'
import PhotoOrFilm from './PhotoOrFilm.vue'
import type { RecordContent, RecordFileView } from './record'

/** Photos with what they show and prove, place, time and who; and values measured on site. */
const props = defineProps<{ file: RecordFileView, change: (send: () => Promise<unknown>) => Promise<void> }>()
const content = defineModel<RecordContent>({ required: true })

const taken = ref<{ stored: StoredFile, at: string, place: Whereabouts }>()
/** Why the last file was not taken. */
const fault = ref<string>()
const going = ref(0)
const words = ref({ subject: '', proves: '', place: '', itemId: '' })
const busy = ref(false)
reportUploads(computed(() => ({ going: going.value ? 1 : 0, failed: 0, unused: taken.value ? 1 : 0 })))

async function take(event: Event) {
  const input = event.target as HTMLInputElement
  const picked = input.files?.[0]
  input.value = ''
  if (!picked) return
  // A photo taken just now bears its own time; an older one from the album says its file time.
  const at = isoText(Math.min(Date.now(), picked.lastModified || Date.now()))
  fault.value = tooOld(at, props.file.startedAt)
  if (fault.value) return
  going.value = 0.01
  const [stored, place] = await Promise.all([perform(() => upload(picked, picked.name, part => { going.value = part })), whereAmI()])
  going.value = 0
  if (!stored) return
  taken.value = { stored, at, place }
  words.value = { subject: '', proves: '', place: content.value.place, itemId: '' }
}

async function add() {
  const now = taken.value!
  busy.value = true
  await props.change(() => perform(async () => {
    await call('POST', `/api/inspections/${props.file.id}/photos`, {
      ...now.place, fileId: now.stored.id, subject: words.value.subject, proves: words.value.proves, place: words.value.place || null,
      takenAt: now.at, itemId: words.value.itemId || null,
    })
    taken.value = undefined
  }, '照片已加入'))
  busy.value = false
}

async function remove(photo: RecordFileView['photos'][number]) {
  if (!await confirmAction(`从笔录移出照片“${photo.subject}”？原件和存证记录保留。`, '移出')) return
  await props.change(() => perform(() => call('DELETE', `/api/inspections/${props.file.id}/photos/${photo.id}`)))
}

const measure = () => content.value.measurements.push({ point: '', item: '', value: '', unit: '', method: '', at: isoText() })
</script>

<template>
  <h3>照片和录像</h3>
  <label class="camera">
    <input type="file" accept="image/*,video/*,.heic,.heif,.mts" capture="environment" class="only-read" @change="take">{{
      going ? `上传 ${Math.round(going * 100)}%` : '拍照 / 选择文件'
    }}
  </label>
  <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
  <div v-if="taken" class="adding">
    <img v-if="/^image\/(jpeg|png|webp)$/.test(taken.stored.type)" :src="`/api/files/${taken.stored.id}`" alt="刚拍的照片">
    <p v-else>{{ plainText(taken.stored.name) }} 已上传，加入笔录后可以查看。</p>
    <FormField v-slot="{ id }" field="subject" label="拍摄对象" required><el-input :id="id" v-model="words.subject" placeholder="例如：窑尾脱硫喷淋泵" /></FormField>
    <FormField v-slot="{ id }" field="proves" label="证明内容" required><el-input :id="id" v-model="words.proves" placeholder="例如：检查时喷淋泵停运" /></FormField>
    <FormField v-slot="{ id }" field="place" label="拍摄地点"><el-input :id="id" v-model="words.place" /></FormField>
    <FormField v-if="file.checklist" v-slot="{ id }" field="itemId" label="对应检查项">
      <el-select :id="id" v-model="words.itemId" clearable filterable placeholder="不对应">
        <el-option v-for="{ question: item } in asked(file.checklist, content.answers)" :key="item.id" :value="item.id" :label="item.question" />
      </el-select>
    </FormField>
    <p class="hint">
      拍摄时间 <DateTimeText :value="taken.at" />，<template v-if="taken.place.accuracy !== null">定位精度 {{ Math.round(taken.place.accuracy) }} 米</template>
      <template v-else>没有定位</template>；原件摘要 {{ taken.stored.sha256.slice(0, 16) }}…
    </p>
    <div class="row">
      <el-button type="primary" size="large" :loading="busy" :disabled="!words.subject.trim() || !words.proves.trim()" @click="add">加入笔录</el-button>
      <el-button size="large" @click="taken = undefined">不用这张</el-button>
    </div>
  </div>
  <p v-if="!file.photos.length && !taken" class="hint">暂无照片。每张照片须写明拍摄对象和证明内容，系统记下时间、地点、拍摄人和原件摘要。</p>
  <ul class="photos">
    <li v-for="photo in file.photos" :key="photo.id">
      <PhotoOrFilm :photo="photo" />
      <p><b>{{ plainText(photo.subject) }}</b></p><p>{{ plainText(photo.proves) }}</p>
      <p class="hint"><DateTimeText :value="photo.takenAt" /> · {{ plainText(photo.takenByName) }}</p>
      <button type="button" class="as-link" @click="remove(photo)">移出</button>
    </li>
  </ul>
  <h3>现场测量</h3>
  <div v-for="(one, at) in content.measurements" :key="at" class="measure">
    <el-input v-model="one.point" placeholder="点位" aria-label="点位" />
    <el-input v-model="one.item" placeholder="项目" aria-label="项目" />
    <el-input v-model="one.value" placeholder="数值" aria-label="数值" inputmode="decimal" />
    <el-input v-model="one.unit" placeholder="单位" aria-label="单位" />
    <el-input v-model="one.method" placeholder="仪器或方法" aria-label="仪器或方法" />
    <button type="button" class="as-link" @click="content.measurements.splice(at, 1)">删除</button>
  </div>
  <el-button size="large" @click="measure">加一行测量值</el-button>
  <h3>执法记录仪和无人机</h3>
  <RecordingPanel :record="file.id" />
</template>

<style scoped>
.camera {
  display: flex; align-items: center; justify-content: center; min-height: 56px;
  border: 2px dashed var(--accent); border-radius: var(--radius); color: var(--accent); font-weight: 600;
  cursor: pointer;
}
.camera:focus-within { outline: 2px solid var(--accent); outline-offset: 2px; }
.adding { display: flex; flex-direction: column; gap: var(--gap-3); padding: var(--gap-3); border: 1px solid var(--accent); border-radius: var(--radius); }
.adding img { max-height: 220px; object-fit: contain; }
.fault { padding: var(--gap-3); border: 1px solid #e3b7b1; border-radius: var(--radius); background: #fbeeec; color: var(--overdue-text); }
.row { display: flex; flex-wrap: wrap; gap: var(--gap-2); }
.photos {
  display: grid; grid-template-columns: repeat(auto-fill, minmax(160px, 1fr)); gap: var(--gap-3); margin: 0;
  padding: 0; list-style: none; font-size: 14px;
}
.measure { display: grid; grid-template-columns: repeat(auto-fit, minmax(110px, 1fr)); gap: var(--gap-2); align-items: center; }
</style>
