import type { ChartBand } from './series'

const fillCache = new Map<string, unknown>()

/** Fill of a band: the kinds differ in direction as well as in shade, so that a print without colour still tells them apart. */
export function hatch(kind: ChartBand['kind']): unknown {
  const cachedFill = fillCache.get(kind)
  if (cachedFill) return cachedFill
  const fill = kind === 'stopped' ? 'rgba(139,148,143,.16)' : kind === 'before' ? 'rgba(139,148,143,.07)' : makePattern(kind)
  fillCache.set(kind, fill)
  return fill
}

function makePattern(kind: ChartBand['kind']): unknown {
  const canvas = document.createElement('canvas')
  canvas.width = canvas.height = 8
  const pen = canvas.getContext('2d')
  if (!pen) return 'rgba(139,148,143,.2)'
  pen.strokeStyle = kind === 'invalid' ? 'rgba(85,96,91,.55)' : 'rgba(139,148,143,.55)'
  pen.lineWidth = 1
  pen.beginPath()
  for (const shift of [-8, 0, 8]) {
    if (kind === 'invalid') { pen.moveTo(shift, 0); pen.lineTo(shift + 8, 8) }
    else { pen.moveTo(shift, 8); pen.lineTo(shift + 8, 0) }
  }
  pen.stroke()
  return { image: canvas, repeat: 'repeat' }
}
