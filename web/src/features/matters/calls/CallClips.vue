<script setup lang="ts">
import { shallowRef } from 'vue'
import { get } from '@/api/client'
import MediaPlayer from '@/ui/MediaPlayer.vue'
import RequestForm from '@/ui/RequestForm.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fullText, plainText, shortText } from '@/ui/format'
import { type Mark, markText } from './marks'

/** The video calls of a task and the clips stored from them. Shows nothing if there was no call. */
const props = defineProps<{ taskId: string }>()
const load = useLoad(() => get(`/api/tasks/${props.taskId}/video-calls`))
useLive('video-calls', () => void load.reload())
const editedMark = shallowRef<Mark>()
</script>

<template>
  <div v-if="load.data.value?.calls.length" class="call-clips in-column-close gap-above">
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
            {{ markText(mark) }} <el-button v-if="mark.editable && !mark.waits" link type="primary" @click="editedMark = mark">说明或撤回</el-button>
          </p>
          <MediaPlayer v-for="clip in mark.clips" :id="clip.fileId" :key="clip.fileId" :name="clip.name" />
        </li>
      </ul>
    </template>
    <RequestForm v-if="editedMark" open method="PUT" :path="`/api/tasks/${taskId}/video-calls/marks/${editedMark.id}`" title="连线片段" verb="保存"
      next="录像本身不变，本次修改记入办理记录。" :initial="editedMark" :overrides="{ note: { kind: 'long' } }" :extra-body="{ version: editedMark.version }"
      @update:open="editedMark = undefined" @done="load.reload" />
  </div>
</template>

<style scoped>
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(280px, 1fr)); gap: var(--gap-3); margin: 0; padding: 0; list-style: none; }
</style>
