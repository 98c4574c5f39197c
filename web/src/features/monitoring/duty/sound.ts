/** Plays two short tones, higher for more severe alarms. Browsers allow sound only after a user gesture, so a button switches it on. */
export function makeBell() {
  let context: AudioContext | undefined

  function ring(colour: string) {
    if (!context) return
    const basePitch = colour === 'red' ? 988 : colour === 'orange' ? 784 : 587
    for (const [at, pitch] of [[0, basePitch], [0.22, basePitch * 1.25]] as const) {
      const tone = context.createOscillator()
      const volume = context.createGain()
      tone.frequency.value = pitch
      volume.gain.setValueAtTime(0.0001, context.currentTime + at)
      volume.gain.exponentialRampToValueAtTime(0.25, context.currentTime + at + 0.02)
      volume.gain.exponentialRampToValueAtTime(0.0001, context.currentTime + at + 0.2)
      tone.connect(volume).connect(context.destination)
      tone.start(context.currentTime + at)
      tone.stop(context.currentTime + at + 0.21)
    }
  }

  return {
    on() {
      context ??= new AudioContext()
      void context.resume()
      ring('blue')
    },
    off() {
      void context?.close()
      context = undefined
    },
    ring,
  }
}
