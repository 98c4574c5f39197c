// What the eye would find wrong, read from the page itself.

// Units, standards and names of the trade that are written in Latin letters in Chinese offices too.
const allowed = new Set([
  'mg', 'kg', 'km', 'mgL', 'pH', 'COD', 'SHA', 'Excel', 'CSV', 'csv', 'XLSX', 'xlsx', 'DOCX', 'PDF', 'Word', 'Ctrl', 'CRC', 'TCP', 'Modbus',
  'VOCs', 'TVOC', 'NMHC', 'MPa', 'kPa', 'min', 'Bearer', 'Authorization', 'json', 'openapi', 'CGCS', 'WGS', 'GCJ', 'GBK', 'UTF', 'ASCII',
  'Chrome', 'Edge', 'Firefox', 'Safari', 'HeadlessChrome', 'Linux', 'Windows', 'Android', 'GeoJSON', 'SQLite', 'PostgreSQL', 'Merkle',
  'ECDSA', 'hex', 'ppm', 'ppb', 'dBA', 'NTU', 'TEQ', 'DataTime', 'Flag', 'MNs', 'CPU', 'AQI', 'NOx', 'BOD', 'TOC', 'TSP', 'CEMS', 'RTU', 'MWh',
])

/** English words left on the page, outside codes, inputs and what stands for itself. */
export const leftovers = page => page.evaluate(list => {
  const allowed = new Set(list)
  const skip = 'code, pre, kbd, .code, .raw, script, style, noscript, svg, canvas, [lang=en], [translate=no], .mono'
  const found = new Set()
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  while (walker.nextNode()) {
    const holder = walker.currentNode.parentElement
    if (!holder || holder.closest(skip) || holder.getClientRects().length === 0) continue
    const text = walker.currentNode.textContent.replace(/\bqingjian [a-z]+/g, '')
    for (const [word] of text.matchAll(/(?<![\w.\-/#@])[A-Za-z_]{3,}(?![\w\-/@])/g)) {
      // Names of files, commands and addresses stand for themselves.
      // Upper-case stretches are parts of codes (MN, credit codes, standards); words are what we look for.
      // The first eight digits of an id are now and then all letters.
      if (/^(?:[A-Z_]+|[a-f]{8})$/.test(word) || allowed.has(word)) continue
      found.add(`${word} (${walker.currentNode.textContent.trim().slice(0, 60)})`)
    }
  }
  for (const holder of document.querySelectorAll('[placeholder], [title], [aria-label]'))
    for (const name of ['placeholder', 'title', 'aria-label']) {
      const text = holder.getAttribute(name) ?? ''
      if (text && holder.getClientRects().length > 0 && !/[\u4e00-\u9fff\d]/.test(text) && /[A-Za-z]{3,}/.test(text) && !holder.closest(skip))
        found.add(`${name}: ${text}`)
    }
  return [...found]
}, [...allowed])

/** Raw codes, template marks and holes that a person must never see. */
export const rawText = page => page.evaluate(() => {
  // Placeholders of Word templates are shown on purpose, as code.
  const text = [...document.querySelectorAll('code')].reduce((all, one) => all.replace(one.innerText, ''), document.body.innerText)
  return [/\bundefined\b/, /\bNaN\b/, /\[object /, /\{\{/, /\bnull\b/, /Invalid Date/].filter(sign => sign.test(text)).map(sign => `raw text ${sign}`)
})

/** Controls lying over one another, and pages wider than their window. */
export const overlaps = page => page.evaluate(() => {
  const found = []
  if (document.documentElement.scrollWidth > innerWidth + 1) found.push(`page is ${document.documentElement.scrollWidth} wide in a window of ${innerWidth}`)
  const controls = [...document.querySelectorAll('a[href], button, input:not([type=hidden]), select, textarea, [role=tab]')].filter(control => {
    const box = control.getBoundingClientRect()
    if (
      box.width < 4
      || box.height < 4
      || getComputedStyle(control).visibility !== 'visible'
      || control.closest('.only-read, .el-table, .skip, .el-checkbox__original')
    )
      return false
    if (control.classList.contains('skip')) return false
    // Only what can be seen: not scrolled out of the box that holds it.
    const seen = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2)
    return seen && (control.contains(seen) || seen.contains(control) || seen.closest('a, button'))
  })
  // A link that runs over two lines has a box in each. What lies below the end of a scrolling page or list is hidden.
  const endOf = holder => !holder
    ? Infinity
    : Math.min(/auto|scroll/.test(getComputedStyle(holder).overflowY) ? holder.getBoundingClientRect().bottom : Infinity, endOf(holder.parentElement))
  const boxesOf = control => [...control.getClientRects()].map(({ left, right, top, bottom }) =>
    ({ left, right, top, bottom: Math.min(bottom, endOf(control.parentElement)) }))
  const boxes = controls.map(boxesOf)
  for (let i = 0; i < controls.length; i++) {
    for (let j = i + 1; j < controls.length; j++) {
      const [one, two] = [controls[i], controls[j]]
      if (
        one.contains(two)
        || two.contains(one)
        || (one.closest('label, .el-input, .el-select, .el-date-editor') === two.closest('label, .el-input, .el-select, .el-date-editor')
          && one.closest('.el-input, .el-select, .el-date-editor'))
      )
        continue
      const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 3 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3
      if (boxes[i].some(a => boxes[j].some(b => meet(a, b)))) found.push(
        `"${(one.innerText || one.ariaLabel || one.tagName).slice(0, 20)}" lies over "${(two.innerText || two.ariaLabel || two.tagName).slice(0, 20)}"`,
      )
    }
  }
  return found
})

/** Controls that say nothing to those who cannot see. */
const controls = 'button, a[href], input:not([type=hidden]), textarea, select, [role=radiogroup]'
export const nameless = page => page.evaluate(wanted => [...document.querySelectorAll(wanted)].filter(control => {
  if (control.getClientRects().length === 0 || control.closest('[aria-hidden=true], .el-table__header, .el-pagination, .el-picker-panel')) return false
  // A row that is not painted until it is scrolled to has its words all the same.
  const words = control.checkVisibility({ contentVisibilityAuto: true }) ? control.innerText : control.textContent
  const labelled = control.ariaLabel || control.title || words?.trim() || control.placeholder || control.querySelector('img[alt]:not([alt=""])')
    || (control.id && document.querySelector(`label[for="${CSS.escape(control.id)}"]`)) || control.closest('label')
    || (control.getAttribute('aria-labelledby') ?? '').split(' ').some(id => id && document.getElementById(id)?.textContent.trim())
  return !labelled
}).map(control => `no name: ${control.outerHTML.slice(0, 120)}`), controls)

/** Text that stands out too little from its ground: below 4.5 to 1, or 3 to 1 for large letters (WCAG 2.2, 1.4.3). Switched-off controls may be faint. */
export const faint = page => page.evaluate(async () => {
  // A button on its way from faint to full is judged when it has arrived.
  await Promise.allSettled(document.getAnimations().filter(one => one instanceof CSSTransition).map(one => one.finished))
  const canvas = document.createElement('canvas').getContext('2d', { willReadFrequently: true })
  const known = new Map()
  // Any way of writing a colour, as red, green, blue and cover.
  const rgba = colour => {
    if (!known.has(colour)) {
      canvas.clearRect(0, 0, 1, 1)
      canvas.fillStyle = colour
      canvas.fillRect(0, 0, 1, 1)
      const [r, g, b, a] = canvas.getImageData(0, 0, 1, 1).data
      known.set(colour, [r, g, b, a / 255])
    }
    return known.get(colour)
  }
  const over = ([r, g, b, a], [R, G, B]) => [r * a + R * (1 - a), g * a + G * (1 - a), b * a + B * (1 - a)]
  const ground = element => {
    const layers = []
    for (let at = element; at; at = at.parentElement) {
      const style = getComputedStyle(at)
      // A picture or a run of colours cannot be judged from here.
      if (style.backgroundImage !== 'none') return undefined
      layers.push(rgba(style.backgroundColor))
      if (layers[layers.length - 1][3] === 1) break
    }
    return layers.reverse().reduce((below, layer) => over(layer, below), [255, 255, 255])
  }
  const light = colour => {
    const [r, g, b] = colour.map(part => (part / 255 <= 0.04045 ? part / 255 / 12.92 : ((part / 255 + 0.055) / 1.055) ** 2.4))
    return 0.2126 * r + 0.7152 * g + 0.0722 * b
  }
  const found = new Map()
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  while (walker.nextNode()) {
    const [text, holder] = [walker.currentNode.textContent.trim(), walker.currentNode.parentElement]
    if (!text || !holder || holder.closest('svg, script, style, noscript, :disabled, [aria-disabled=true], .is-disabled, .only-read, .skip')) continue
    const style = getComputedStyle(holder)
    if (holder.getClientRects().length === 0 || style.visibility !== 'visible') continue
    let shown = 1
    for (let at = holder; at; at = at.parentElement) shown *= Number(getComputedStyle(at).opacity)
    const below = ground(holder)
    if (!below || shown < 0.1) continue
    const [r, g, b, a] = rgba(style.color)
    const [one, two] = [light(over([r, g, b, a * shown], below)), light(below)]
    const ratio = (Math.max(one, two) + 0.05) / (Math.min(one, two) + 0.05)
    const size = parseFloat(style.fontSize)
    const large = size >= 24 || (size >= 18.66 && Number(style.fontWeight) >= 700)
    if (ratio + 0.005 >= (large ? 3 : 4.5)) continue
    const sort = `${style.color} on ${below.map(Math.round)}`
    if (!found.has(sort)) found.set(sort, `contrast ${ratio.toFixed(2)}, ${sort}: “${text.slice(0, 24)}”`)
  }
  return [...found.values()]
})
