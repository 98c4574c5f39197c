/** The question id under which a sketch is stored as an exhibit; the server recognises a sketch by this id. */
export const sketchItem = 'sketch'
export const sketchTitle = '现场勘查示意图'

/** The drawing is a square of this side, with the legend below it. */
export const side = 1000
export const height = 1130

export const tools = { box: '房屋场地', line: '道路河沟', arrow: '流向', outlet: '排放口', sample: '采样点', problem: '问题点', text: '文字' }
export type Tool = keyof typeof tools
export type Point = [x: number, y: number]
export interface Shape { tool: Tool, points: Point[], label: string }

const signs: Partial<Record<Tool, string>> = { outlet: '◎', sample: '▲', problem: '★', arrow: '→' }
export const isDragged = (tool: Tool) => tool === 'box' || tool === 'line' || tool === 'arrow'

function drawLine(pen: CanvasRenderingContext2D, points: Point[]) {
  pen.beginPath()
  for (const point of points) pen.lineTo(...point)
  pen.stroke()
}

function drawArrow(pen: CanvasRenderingContext2D, from: Point, to: Point) {
  const angle = Math.atan2(to[1] - from[1], to[0] - from[0])
  const barb = (turn: number): Point => [to[0] - 30 * Math.cos(angle + turn), to[1] - 30 * Math.sin(angle + turn)]
  drawLine(pen, [from, to])
  drawLine(pen, [barb(0.45), to, barb(-0.45)])
}

// Draws a label inside the frame, with a white outline so that it stays legible where it crosses a line.
function drawLabel(pen: CanvasRenderingContext2D, text: string, x: number, y: number) {
  const half = Math.min(pen.measureText(text).width, side - 20) / 2
  const at: Point = [Math.min(side - half - 10, Math.max(half + 10, x)), Math.min(side - 30, Math.max(30, y))]
  pen.save()
  Object.assign(pen, { strokeStyle: '#fff', lineWidth: 10 }).strokeText(text, ...at, side - 20)
  pen.restore()
  pen.fillText(text, ...at, side - 20)
}

function paintShape(pen: CanvasRenderingContext2D, { tool, points, label }: Shape) {
  const [from, to] = [points[0]!, points[points.length - 1]!]
  const [x, y] = tool === 'line' ? points[points.length >> 1]! : [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2] as Point
  if (tool === 'box') pen.strokeRect(...from, to[0] - from[0], to[1] - from[1])
  else if (tool === 'line') drawLine(pen, points)
  else if (tool === 'arrow') drawArrow(pen, from, to)
  else if (tool !== 'text') pen.fillText(signs[tool]!, x, y)
  // The label of an area is drawn at its upper edge, which leaves room for the shapes inside the area.
  drawLabel(pen, label, x, tool === 'box' ? Math.min(from[1], to[1]) + 36 : tool === 'text' ? y : y + (y > side - 90 ? -48 : 48))
}

/** Draws the whole sheet in black, so that a copy of the file loses nothing. */
export function paint(pen: CanvasRenderingContext2D, shapes: readonly Shape[]) {
  Object.assign(pen, { fillStyle: '#fff' }).fillRect(0, 0, side, height)
  Object.assign(pen, { fillStyle: '#000', strokeStyle: '#000', lineWidth: 4, lineJoin: 'round' })
  Object.assign(pen, { font: '44px "PingFang SC", "Noto Sans CJK SC", sans-serif', textAlign: 'center', textBaseline: 'middle' })
  pen.strokeRect(2, 2, side - 4, side - 4)
  drawArrow(pen, [side - 60, 160], [side - 60, 76])
  pen.fillText('北', side - 60, 44)
  for (const shape of shapes) paintShape(pen, shape)
  const legend = [...new Set(shapes.map(one => one.tool))].flatMap(tool => signs[tool] ? `${signs[tool]} ${tools[tool]}` : [])
  pen.fillText(legend.join('\u3000'), side / 2, side + 38, side)
  pen.fillText('示意图，不按比例', side / 2, side + 98)
}
