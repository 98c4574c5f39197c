<script setup lang="ts">
import { onBeforeUnmount, ref, shallowRef, watchEffect } from 'vue'
import { call } from '@/api/client'
import { perform } from '@/ui/feedback'
import { type Connection, publish, type Signal } from '@/ui/video/connection'
import { deviceTrouble, microphone, release } from '@/ui/video/devices'
import LivePlayer from '@/ui/video/LivePlayer.vue'

/** The office's side of a call that it has answered. Without a microphone the office still sees and hears the officer. */
const props = defineProps<{ taskId: string, id: string }>()
const emit = defineEmits<{ left: [] }>()

const voice = shallowRef<MediaStream>()
const connection = shallowRef<Connection>()
const micFault = ref('')
const muted = ref(false)
let isUnmounted = false
watchEffect(() => voice.value?.getTracks().forEach((track) => { track.enabled = !muted.value }))

function stopMicrophone() {
  connection.value?.close()
  release(voice.value)
}

async function startMicrophone() {
  micFault.value = ''
  stopMicrophone()
  try {
    voice.value = await navigator.mediaDevices.getUserMedia({ audio: microphone })
    if (isUnmounted) return stopMicrophone()
    for (const track of voice.value.getTracks()) track.onended = () => { micFault.value = '麦克风已断开。' }
    connection.value = publish(offer => call('POST', `/api/tasks/${props.taskId}/video-calls/${props.id}/send`, offer), voice.value)
  } catch (fault) {
    micFault.value = deviceTrouble(fault, '麦克风')
  }
}
void startMicrophone()
onBeforeUnmount(() => {
  isUnmounted = true
  stopMicrophone()
})

const signal: Signal = offer => call('POST', `/api/tasks/${props.taskId}/video-calls/${props.id}/receive`, offer)
const mark = () => perform(() => call('POST', `/api/tasks/${props.taskId}/video-calls/${props.id}/marks`), '已标记：前 30 秒和后 15 秒将存入任务的“现场动态”')

// The microphone is switched off even if the server cannot be notified.
function hangUp() {
  void perform(() => call('POST', `/api/tasks/${props.taskId}/video-calls/${props.id}/end`), '已挂断')
  emit('left')
}
</script>

<template>
  <div class="in-column-close">
    <LivePlayer :signal="signal" label="现场画面" sound />
    <p v-if="micFault" role="alert">现场无法听到您的声音：{{ micFault }} <el-button size="small" @click="startMicrophone">重试</el-button></p>
    <p v-else-if="connection?.state.value !== 'live'" class="hint">现场暂时无法听到您的声音：{{ connection?.trouble.value || '正在接通麦克风。浏览器询问时，请选“允许”。' }}</p>
    <p>
      <el-button type="primary" @click="mark">标记此刻</el-button>
      <el-button :aria-pressed="muted" @click="muted = !muted">{{ muted ? '已静音' : '静音' }}</el-button>
      <slot />
      <el-button type="danger" @click="hangUp">挂断</el-button>
    </p>
  </div>
</template>
