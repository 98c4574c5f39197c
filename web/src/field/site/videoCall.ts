// The officer's video call. It belongs to no page, so it continues while the officer fills in the visit.
import { computed, ref, shallowRef, watch, watchEffect } from 'vue'
import { call, getUnattended, Problem } from '@/api/client'
import type { Schemas } from '@/api/served'
import { type Connection, publish } from '@/ui/video/connection'
import { deviceTrouble, microphone, release } from '@/ui/video/devices'
import { plainText } from '@/ui/format'
import { online } from '../link/link'
import { here } from '../link/place'
import { Hindrance, say } from '../ui/feedback'

export const current = shallowRef<{ taskId: string, id: string }>()
export const known = shallowRef<Schemas['ReadCallsRow']>()
export const camera = shallowRef<MediaStream>()
export const muted = ref(false)

/** Another app, or another page of this app, has taken the camera or the microphone. */
export const taken = ref(false)
const connection = shallowRef<Connection>()

export const unanswered = computed(() => !!known.value && !known.value.rings && !known.value.answererName)
export const flowing = computed(() => connection.value?.state.value === 'live' && online.value && !taken.value)
export const trouble = computed(() => (online.value ? connection.value?.trouble.value : '网络已中断，恢复后自动重连；其间的画面无法传送，也不会留存。'))
export const status = computed(() => {
  if (taken.value) return '画面已暂停'
  if (!flowing.value) return trouble.value ? '已中断，正在重连' : '正在连接'
  if (known.value?.answererName) return `${plainText(known.value.answererName)}已接听`
  return unanswered.value ? '无人接听' : '正在呼叫'
})

watchEffect(() => camera.value?.getAudioTracks().forEach((track) => { track.enabled = !muted.value }))
watch(() => connection.value?.state.value, (state) => { if (state === 'refused') hangUp(connection.value!.trouble.value) })
watch(unanswered, (nobody) => { if (nobody) say('指挥台无人接听。画面仍在传送，可重新呼叫，或挂断后打电话。', true) })

async function openCamera() {
  try {
    return await navigator.mediaDevices.getUserMedia({ audio: microphone, video: { facingMode: 'environment', width: 1280, height: 720, frameRate: 15 } })
  } catch (fault) {
    throw new Hindrance(deviceTrouble(fault, '摄像头或麦克风'))
  }
}

function publishStream(stream: MediaStream) {
  const { taskId, id } = current.value!
  const check = () => { taken.value = stream.getTracks().some(track => track.muted || track.readyState === 'ended') }
  for (const track of stream.getTracks()) track.onended = track.onmute = track.onunmute = check
  check()
  connection.value?.close()
  release(camera.value)
  camera.value = stream
  connection.value = publish(offer => call('POST', `/api/tasks/${taskId}/video-calls/${id}/send`, offer), stream)
}

export const ring = (taskId: string) =>
  call('POST', `/api/tasks/${taskId}/video-calls`, { longitude: here.value?.longitude ?? null, latitude: here.value?.latitude ?? null })

/** The office is rung only once the camera is open. */
export async function start(taskId: string) {
  const stream = await openCamera()
  try {
    await reportEnded()
    current.value = { taskId, id: (await ring(taskId)).id }
  } catch (fault) {
    release(stream)
    throw fault
  }
  unreportedCall = undefined
  muted.value = false
  publishStream(stream)
}

/** Reopens the camera and resumes sending. */
export async function resume() {
  release(camera.value)
  const stream = await openCamera()
  if (current.value) publishStream(stream)
  else release(stream)
}

/** Fetches the state of the call. This also keeps the officer signed in while only talking. */
export async function refresh() {
  const polledCall = current.value
  const answer = polledCall && await getUnattended(`/api/tasks/${polledCall.taskId}/video-calls`).catch(() => undefined)
  if (!answer || polledCall !== current.value) return
  known.value = answer.calls.find(one => one.id === polledCall.id)
  if (known.value?.ending) hangUp(`连线已结束：${plainText(known.value.ending)}。`)
}

export async function mark() {
  const { taskId, id } = current.value!
  await call('POST', `/api/tasks/${taskId}/video-calls/${id}/marks`).catch((fault: unknown) => {
    throw fault instanceof Problem && fault.status === 0 ? new Hindrance('网络已中断，标记失败。如需留存证据，请直接拍照或录像。') : fault
  })
  say('已标记，请继续对准 15 秒')
}

let unreportedCall: typeof current.value

async function reportEnded() {
  if (unreportedCall) await call('POST', `/api/tasks/${unreportedCall.taskId}/video-calls/${unreportedCall.id}/end`).then(() => { unreportedCall = undefined },
    () => {})
}
watch(online, (back) => { if (back) void reportEnded() })

/** The camera goes off at once, also without a network. */
export function hangUp(why?: string) {
  if (!current.value) return
  unreportedCall = current.value
  connection.value?.close()
  release(camera.value)
  current.value = known.value = camera.value = connection.value = undefined
  say(why ?? '已挂断，摄像头已关闭', !!why)
  void reportEnded()
}
