<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import MediaPlayer from '@/ui/MediaPlayer.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fullText, plainText, shortText } from '@/ui/format'
import { type Mark, markText } from './marks'

/** The video calls of a task and the clips stored from them. Shows nothing if there was no call. */
const props = defineProps<{ taskId: string }>()
const load = useLoad(() => get(`/api/tasks/${props.taskId}/video-calls`))
useLive('video-calls', () => void load.reload())

const open = ref(false)
const form = ref({ version: 0, note: '', withdrawnFor: '' })
let markId = ''
function edit(mark: Mark) {
  markId = mark.id
  form.value = { version: mark.version, note: mark.note, withdrawnFor: mark.withdrawnFor ?? '' }
  open.value = true
}
const save = () => call('PUT', `/api/tasks/${props.taskId}/video-calls/marks/${markId}`, form.value)
</script>

<template>
  <div v-if="load.data.value?.calls.length" class="call-clips">
    <h3>视频连线</h3>
    <template v-for="one in load.data.value.calls" :key="one.id">
      <p>
        {{ shortText(one.startedAt) }} {{ plainText(one.personName) }}发起，{{ one.answererName ? plainText(one.answererName) : '无人' }}接听
        <span class="hint">{{ one.endedAt ? `${shortText(one.endedAt)} ${plainText(one.ending ?? '')}` : '正在进行' }}</span>
      </p>
      <ul v-if="one.marks.length">
        <li v-for="mark in one.marks" :key="mark.id">
          <p><b>{{ fullText(mark.at).slice(11) }} {{ plainText(mark.personName) }}标记</b> {{ plainText(mark.note) }}</p>
          <p class="hint">
            {{ markText(mark) }} <el-button v-if="mark.editable && !mark.waits" link type="primary" @click="edit(mark)">说明或撤回</el-button>
          </p>
          <MediaPlayer v-for="clip in mark.clips" :id="clip.fileId" :key="clip.fileId" :name="clip.name" />
        </li>
      </ul>
    </template>
    <ActionDialog v-model="form" v-model:open="open" title="连线片段" verb="保存" next="录像本身不变，这次修改记入办理记录。" :save="save" @done="load.reload">
      <FormField v-slot="{ id }" field="note" label="证明内容"><el-input :id="id" v-model="form.note" type="textarea" maxlength="200" /></FormField>
      <FormField v-slot="{ id }" field="withdrawnFor" label="撤回的理由" hint="标记错了、不作为证据的才填写；清空即恢复。">
        <el-input :id="id" v-model="form.withdrawnFor" maxlength="200" />
      </FormField>
    </ActionDialog>
  </div>
</template>

<style scoped>
.call-clips { display: grid; gap: var(--gap-2); margin-top: var(--gap-3); }
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(280px, 1fr)); gap: var(--gap-3); margin: 0; padding: 0; list-style: none; }
</style>
