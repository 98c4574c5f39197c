import { ref, shallowRef } from 'vue'
import { byItself, Problem } from '@/api/client'
import type { Schemas } from '@/api/served'

/** Posts to the endpoint that checks the right to a stream: an offer to open a session, and then the session to renew it. */
export type Signal = (offer: { sdp: string | null, session: string | null }) => Promise<Schemas['MediaAnswer']>
export type Connection = ReturnType<typeof connect>

const renewEvery = 10_000
const connectWithin = 20_000
const unreachableText = '无法连接视频服务，正在重试。如持续无法连接，请联系系统管理员检查视频端口是否开放。'
const interruptedText = '连接已中断，正在重新连接。'

/** Whether a retry can help. It cannot once the permission is gone. */
const isTransient = (fault: unknown) => fault instanceof Problem
  && (fault.status === 0 || fault.status === 429 || fault.status >= 500 || ['media-waiting', 'media-interrupted', 'media-missing'].includes(fault.code))

/** A WebRTC connection to the media server, which is opened again after each break until it is closed or refused. */
function connect(signal: Signal, prepare: (peer: RTCPeerConnection) => void) {
  const state = ref<'connecting' | 'live' | 'refused'>('connecting')
  /** The current problem, as a message for the user. */
  const trouble = ref('')
  const stream = shallowRef<MediaStream>()
  let currentPeer: RTCPeerConnection | undefined
  let retryTimer: ReturnType<typeof setTimeout> | undefined
  let renewTimer: ReturnType<typeof setInterval> | undefined
  let failures = 0

  function close() {
    clearTimeout(retryTimer)
    clearInterval(renewTimer)
    currentPeer?.close()
    currentPeer = stream.value = undefined
  }

  function retry(why: string) {
    close()
    state.value = 'connecting'
    trouble.value = why
    // The first retries are quick, because the other side of a call usually joins within a moment.
    retryTimer = setTimeout(() => void open(), Math.min(250 * 1.4 ** failures++, 4000))
  }

  function fail(fault: unknown) {
    const why = fault instanceof Problem ? (fault.status ? fault.message : interruptedText) : '当前浏览器不支持实时视频，请换用新版浏览器。'
    if (isTransient(fault)) return retry(why)
    close()
    state.value = 'refused'
    trouble.value = why
  }

  // A video that is left open does not keep its viewer signed in.
  const sendSignal: Signal = offer => new Promise((resolve) => { void byItself(() => resolve(signal(offer))) })

  function onStateChange(peer: RTCPeerConnection) {
    if (peer !== currentPeer) return
    if (peer.connectionState === 'connected') {
      clearTimeout(retryTimer)
      state.value = 'live'
      trouble.value = ''
    }
    else if (['disconnected', 'failed', 'closed'].includes(peer.connectionState)) retry(state.value === 'live' ? interruptedText : unreachableText)
  }

  async function renew(peer: RTCPeerConnection, session: string) {
    try {
      await sendSignal({ sdp: null, session })
      if (state.value === 'live') failures = 0
    } catch (fault) {
      // One lost request does not end a video that is still playing.
      if (peer === currentPeer && fault instanceof Problem && (fault.status === 422 || !isTransient(fault))) fail(fault)
    }
  }

  async function open() {
    if (typeof RTCPeerConnection === 'undefined') return fail(undefined)
    // Neither STUN nor candidates of our own are needed: the browser calls the addresses in the answer.
    const peer = currentPeer = new RTCPeerConnection({ bundlePolicy: 'max-bundle' })
    const tracks: MediaStreamTrack[] = []
    retryTimer = setTimeout(() => retry(unreachableText), connectWithin)
    peer.ontrack = event => tracks.push(event.track)
    peer.onconnectionstatechange = () => onStateChange(peer)
    try {
      prepare(peer)
      const offer = await peer.createOffer()
      await peer.setLocalDescription(offer)
      const answer = await sendSignal({ sdp: offer.sdp!, session: null })
      await peer.setRemoteDescription({ type: 'answer', sdp: answer.sdp! })
      if (peer !== currentPeer) return
      stream.value = new MediaStream(tracks)
      renewTimer = setInterval(() => void renew(peer, answer.session), renewEvery)
      // The media server ends a session by closing its encryption, seconds before the connection counts as lost.
      const transport = peer.getReceivers()[0]?.transport
      transport?.addEventListener('statechange', () => { if (peer === currentPeer && transport.state === 'closed') retry(interruptedText) })
    } catch (fault) {
      if (peer === currentPeer) fail(fault)
    }
  }

  void open()
  return { state, trouble, stream, close }
}

/** Receives a stream. */
export const receive = (signal: Signal, kinds = ['video', 'audio']) =>
  connect(signal, (peer) => { for (const kind of kinds) peer.addTransceiver(kind, { direction: 'recvonly' }) })

/** Sends a camera and a microphone, or one of them. */
export const publish = (signal: Signal, source: MediaStream) => connect(signal, (peer) => {
  for (const track of source.getTracks()) {
    const video = track.kind === 'video'
    const transceiver = peer.addTransceiver(track, { direction: 'sendonly', streams: [source], sendEncodings: [video ? { maxBitrate: 1_500_000 } : {}] })
    if (!video) continue
    // Browsers prefer VP8, which the media server passes on but cannot record.
    const receivable = RTCRtpReceiver.getCapabilities('video')?.codecs ?? []
    const sendable = RTCRtpSender.getCapabilities('video')?.codecs ?? []
    const sharedCodecs = receivable.filter(codec => sendable.some(other => other.mimeType === codec.mimeType && other.sdpFmtpLine === codec.sdpFmtpLine))
    transceiver.setCodecPreferences?.(['video/H264', 'video/VP9', 'video/VP8'].flatMap(type => sharedCodecs.filter(codec => codec.mimeType === type)))
    // A change of the picture's size would begin a new recording, and split a clip in two.
    track.contentHint = 'detail'
  }
})
