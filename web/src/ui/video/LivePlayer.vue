<script setup lang="ts">
import { computed, onActivated, onBeforeUnmount, onDeactivated, onMounted, ref, shallowRef, watch } from 'vue'
import { type Connection, receive, type Signal } from './connection'

/** Plays a live stream while it is on the screen. It is silent unless `sound` is set; `soundOnly` shows no picture. */
const props = defineProps<{ signal: Signal, label: string, sound?: boolean, soundOnly?: boolean }>()

const video = ref<HTMLVideoElement>()
const connection = shallowRef<Connection>()
const playing = ref(false)
const silenced = ref(false)
const statusText = computed(() => (playing.value ? '' : connection.value?.trouble.value || '正在连接…'))

function start() {
  connection.value ??= receive(offer => props.signal(offer), props.soundOnly ? ['audio'] : undefined)
}
function stop() {
  connection.value?.close()
  connection.value = undefined
}
function restart() {
  stop()
  start()
}
onMounted(start)
onActivated(start)
onDeactivated(stop)
onBeforeUnmount(stop)

async function play(aloud: boolean) {
  if (!video.value) return
  video.value.muted = !aloud
  silenced.value = props.sound && !aloud
  // A browser may allow sound only after a click.
  await video.value.play().catch((fault: Error) => (aloud && fault.name === 'NotAllowedError' ? play(false) : undefined))
}

// A frozen picture is removed, so that nobody mistakes it for the live view.
watch(() => connection.value?.stream.value, (stream) => {
  playing.value = false
  if (video.value) video.value.srcObject = stream ?? null
  if (stream) void play(props.sound)
})
</script>

<template>
  <div class="live-player" :class="{ picture: !soundOnly }">
    <video v-show="!soundOnly" ref="video" :aria-label="label" playsinline @playing="playing = true" />
    <p v-if="statusText" role="status">{{ soundOnly && connection?.state.value !== 'refused' ? `尚未收到${label}` : statusText }}</p>
    <div class="live-tools">
      <button v-if="connection?.state.value === 'refused'" type="button" @click="restart">重试</button>
      <button v-if="playing && silenced" type="button" @click="play(true)">打开声音</button>
      <button v-if="playing && !soundOnly" type="button" @click="video?.requestFullscreen?.()">全屏</button>
    </div>
  </div>
</template>

<style scoped>
.picture { position: relative; padding-top: 56.25%; overflow: hidden; border-radius: 6px; background: #000; color: #fff; }
.picture video, .picture p { position: absolute; top: 0; left: 0; width: 100%; height: 100%; box-sizing: border-box; }
p { margin: 0; }
.picture p { display: flex; align-items: center; justify-content: center; padding: 16px; text-align: center; }
.picture .live-tools { position: absolute; right: 8px; bottom: 8px; }
button { margin-left: 8px; padding: 4px 12px; border: 1px solid #fff; border-radius: 4px; background: #222; color: #fff; font: inherit; cursor: pointer; }
</style>
