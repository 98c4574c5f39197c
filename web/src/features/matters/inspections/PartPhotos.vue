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
import ReadingFields from './ReadingFields.vue'
import type { RecordContent, RecordFileView } from './record'

/** Photos with their subject, what they prove, place, time and photographer, and the values measured on site. */
const props = defineProps<{ file: RecordFileView, change: (send: () => Promise<unknown>) => Promise<void> }>()
const content = defineModel<RecordContent>({ required: true })

const pendingPhoto = ref<{ stored: StoredFile, at: string, place: Whereabouts }>()
/** The reason why the last file was rejected. */
const fault = ref<string>()
const uploadProgress = ref(0)
const caption = ref({ subject: '', proves: '', place: '', itemId: '' })
const busy = ref(false)
reportUploads(computed(() => ({ going: uploadProgress.value ? 1 : 0, failed: 0, unused: pendingPhoto.value ? 1 : 0 })))

async function uploadPhoto(event: Event) {
  const input = event.target as HTMLInputElement
  const pickedFile = input.files?.[0]
  input.value = ''
  if (!pickedFile) return
  // The file's modification time serves as the photo's time, both for a new photo and for an older one from the album.
  const at = isoText(Math.min(Date.now(), pickedFile.lastModified || Date.now()))
  fault.value = tooOld(at, props.file.startedAt)
  if (fault.value) return
  uploadProgress.value = 0.01
  const [stored, place] = await Promise.all([perform(() => upload(pickedFile, pickedFile.name, part => { uploadProgress.value = part })), whereAmI()])
  uploadProgress.value = 0
  if (!stored) return
  pendingPhoto.value = { stored, at, place }
  caption.value = { subject: '', proves: '', place: content.value.place, itemId: '' }
}

async function addPhoto() {
  const newPhoto = pendingPhoto.value!
  busy.value = true
  await props.change(() => perform(async () => {
    await call('POST', `/api/inspections/${props.file.id}/photos`, {
      ...newPhoto.place, fileId: newPhoto.stored.id, subject: caption.value.subject, proves: caption.value.proves, place: caption.value.place || null,
      takenAt: newPhoto.at, itemId: caption.value.itemId || null,
    })
    pendingPhoto.value = undefined
  }, '照片已加入'))
  busy.value = false
}

async function removePhoto(photo: RecordFileView['photos'][number]) {
  if (!await confirmAction(`从笔录移出照片“${photo.subject}”？原件和存证记录保留。`, '移出')) return
  await props.change(() => perform(() => call('DELETE', `/api/inspections/${props.file.id}/photos/${photo.id}`)))
}

const addMeasurement = () => content.value.measurements.push({ point: '', item: '', value: '', unit: '', method: '', at: isoText() })
</script>

<template>
  <h3>照片和录像</h3>
  <label class="camera">
    <input type="file" accept="image/*,video/*,.heic,.heif,.mts" capture="environment" class="only-read" @change="uploadPhoto">{{
      uploadProgress ? `上传 ${Math.round(uploadProgress * 100)}%` : '拍照 / 选择文件'
    }}
  </label>
  <p v-if="fault" class="fault box-refused" role="alert">{{ fault }}</p>
  <div v-if="pendingPhoto" class="adding">
    <img v-if="/^image\/(jpeg|png|webp)$/.test(pendingPhoto.stored.type)" :src="`/api/files/${pendingPhoto.stored.id}`" alt="刚拍的照片">
    <p v-else>{{ plainText(pendingPhoto.stored.name) }} 已上传，加入笔录后可查看。</p>
    <FormField v-slot="{ id }" field="subject" label="拍摄对象" required><el-input :id="id" v-model="caption.subject" placeholder="例如：窑尾脱硫喷淋泵" /></FormField>
    <FormField v-slot="{ id }" field="proves" label="证明内容" required><el-input :id="id" v-model="caption.proves" placeholder="例如：检查时喷淋泵停运" /></FormField>
    <FormField v-slot="{ id }" field="place" label="拍摄地点"><el-input :id="id" v-model="caption.place" /></FormField>
    <FormField v-if="file.checklist" v-slot="{ id }" field="itemId" label="对应检查项">
      <el-select :id="id" v-model="caption.itemId" clearable filterable placeholder="不对应">
        <el-option v-for="{ question: item } in asked(file.checklist, content.answers)" :key="item.id" :value="item.id" :label="item.question" />
      </el-select>
    </FormField>
    <p class="hint">
      拍摄时间 <DateTimeText :value="pendingPhoto.at" />，<template
      v-if="pendingPhoto.place.accuracy !== null">定位精度 {{ Math.round(pendingPhoto.place.accuracy) }} 米</template>
      <template v-else>没有定位</template>；原件校验值 {{ pendingPhoto.stored.sha256.slice(0, 16) }}…
    </p>
    <div class="row in-row">
      <el-button type="primary" size="large" :loading="busy" :disabled="!caption.subject.trim() || !caption.proves.trim()" @click="addPhoto">加入笔录</el-button>
      <el-button size="large" @click="pendingPhoto = undefined">移除照片</el-button>
    </div>
  </div>
  <p v-if="!file.photos.length && !pendingPhoto" class="hint">暂无照片。每张照片须填写拍摄对象和证明内容，系统记录时间、地点、拍摄人和原件校验值。</p>
  <ul class="photos unmarked">
    <li v-for="photo in file.photos" :key="photo.id">
      <PhotoOrFilm :photo="photo" />
      <p><b>{{ plainText(photo.subject) }}</b></p><p>{{ plainText(photo.proves) }}</p>
      <p class="hint"><DateTimeText :value="photo.takenAt" /> · {{ plainText(photo.takenByName) }}</p>
      <button type="button" class="as-link" @click="removePhoto(photo)">移出</button>
    </li>
  </ul>
  <h3>现场测量</h3>
  <ReadingFields v-for="(_, at) in content.measurements" :key="at" v-model="content.measurements[at]!" :record="file.id"
    @remove="content.measurements.splice(at, 1)" />
  <el-button size="large" @click="addMeasurement">添加测量值</el-button>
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
.photos { display: grid; grid-template-columns: repeat(auto-fill, minmax(160px, 1fr)); gap: var(--gap-3); font-size: 14px; }
</style>
