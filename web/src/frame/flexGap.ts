/**
 * Chromium 80 to 83 read `gap` but apply it to grids only. There the gaps of flex boxes become margins of their items. It goes by computed styles, so it
 * follows every rule and media query, also those of the libraries. No other browser loads this file.
 */
type Side = 'marginTop' | 'marginRight' | 'marginBottom' | 'marginLeft'
type Item = HTMLElement | SVGElement
interface Margin { item: Item, side: Side, pixels: number }

const names = { marginTop: 'margin-top', marginRight: 'margin-right', marginBottom: 'margin-bottom', marginLeft: 'margin-left' }
/** For each margin set here, the value that the item's inline style had before. */
const originalMargins = new WeakMap<Element, Map<Side, string>>()

const isElement = (node: Node): node is Item => node.nodeType === Node.ELEMENT_NODE

function takesSpace(node: Node) {
  if (!isElement(node)) return node.nodeType === Node.TEXT_NODE && node.textContent!.trim() !== ''
  const { display, position } = getComputedStyle(node)
  return display !== 'none' && position !== 'absolute' && position !== 'fixed'
}

/** A text node has no margin, and an `auto` margin has to stay `auto`. */
function widen(node: Node, side: Side, gap: number): Margin | undefined {
  if (!isElement(node)) return undefined
  const own = String(node.computedStyleMap().get(names[side]))
  return own === 'auto' ? undefined : { item: node, side, pixels: gap + (own.endsWith('px') ? parseFloat(own) : 0) }
}

function marginsAlongLine(style: CSSStyleDeclaration, items: Node[]) {
  const column = style.flexDirection.startsWith('column')
  const gap = parseFloat(column ? style.rowGap : style.columnGap)
  const sides: Side[] = column ? ['marginBottom', 'marginTop'] : ['marginRight', 'marginLeft']
  if (style.flexDirection.endsWith('reverse')) sides.reverse()
  return gap > 0 ? items.slice(1).map((next, at) => widen(items[at]!, sides[0]!, gap) ?? widen(next, sides[1]!, gap)) : []
}

function marginsBetweenLines(style: CSSStyleDeclaration, items: Node[]) {
  const gap = parseFloat(style.rowGap)
  if (!(gap > 0) || style.flexWrap === 'nowrap' || style.flexDirection !== 'row') return []
  const elements = items.filter(isElement)
  const lastLine = Math.max(...elements.map(item => item.getBoundingClientRect().top))
  return elements.filter(item => item.getBoundingClientRect().bottom <= lastLine).map(item => widen(item, 'marginBottom', gap))
}

function applyMargins(margins: (Margin | undefined)[]) {
  for (const margin of margins) {
    if (!margin) continue
    const { item, side, pixels } = margin
    originalMargins.set(item, (originalMargins.get(item) ?? new Map<Side, string>()).set(side, item.style[side]))
    item.style[side] = `${pixels}px`
  }
}

/** Spaces the items of every flex box in and below these elements. Styles are read and written in turns, so that the page is laid out only twice. */
export function spaceFlexItems(roots: Element[]) {
  const all = new Set(roots.flatMap(root => [root, ...root.querySelectorAll('*')]))
  for (const box of all) {
    for (const item of box.children) {
      originalMargins.get(item)?.forEach((before, side) => { (item as Item).style[side] = before })
      originalMargins.delete(item)
    }
  }
  const boxes = [...all].filter(box => box.childNodes.length > 1).map(box => ({ box, style: getComputedStyle(box) }))
    .filter(({ style }) => style.display.endsWith('flex')).map(({ box, style }) => ({ style, items: [...box.childNodes].filter(takesSpace) }))
  for (const margins of [marginsAlongLine, marginsBetweenLines]) applyMargins(boxes.flatMap(({ style, items }) => margins(style, items)))
}

export function keepFlexItemsSpaced() {
  const changedBoxes = new Set<Element>()
  const watcher = new MutationObserver(changes => {
    for (const { target, attributeName, oldValue } of changes) {
      if (!isElement(target)) continue
      if (attributeName === null) scheduleSpacing(target)
      // Of style changes only `v-show` matters: dragged or animated elements change their style constantly.
      else if (attributeName !== 'style' || (target.style.display === 'none') !== /display: none/.test(oldValue ?? '')) scheduleSpacing(target.parentElement)
    }
  })
  function scheduleSpacing(box: Element | null) {
    if (!box) return
    if (changedBoxes.size === 0) requestAnimationFrame(() => {
      spaceFlexItems([...changedBoxes].filter(each => each.isConnected))
      changedBoxes.clear()
      watcher.takeRecords()
    })
    changedBoxes.add(box)
  }
  watcher.observe(document.body, { subtree: true, childList: true, attributeFilter: ['class', 'style', 'hidden', 'open'], attributeOldValue: true })
  addEventListener('resize', () => scheduleSpacing(document.body))
  scheduleSpacing(document.body)
}
