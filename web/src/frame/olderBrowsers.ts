/** The build compiles new syntax for Chromium 80, but adds no functions. These polyfills supply the newer functions that our pages, the map, the tables and the
 * charts call. Every entry imports this file first; `scripts/check-browsers.mjs` lists any others that are needed. */
const polyfill = (owner: object, name: string, value: unknown) => {
  if (!(name in owner)) Object.defineProperty(owner, name, { value, writable: true, configurable: true })
}

function at(this: ArrayLike<unknown>, place: number) {
  const index = Math.trunc(place) || 0
  return this[index < 0 ? this.length + index : index]
}

polyfill(Object, 'hasOwn', (owner: object, key: PropertyKey) => Object.prototype.hasOwnProperty.call(owner, key))
polyfill(Array.prototype, 'at', at)
polyfill(String.prototype, 'at', at)
polyfill(Array.prototype, 'toSorted', function (this: unknown[], order?: (one: unknown, other: unknown) => number) { return [...this].sort(order) })
polyfill(String.prototype, 'replaceAll', function (this: string, sought: string | RegExp, by: string) {
  return this.replace(sought instanceof RegExp ? sought : new RegExp(String(sought).replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'g'), by)
})
polyfill(Element.prototype, 'replaceChildren', function (this: Element, ...children: (Node | string)[]) {
  this.textContent = ''
  this.append(...children)
})
// The map writes names along rivers letter by letter, and in Chinese a letter is one code point.
polyfill(Intl, 'Segmenter', class { segment(text: string) { return Array.from(text, segment => ({ segment })) } })

// Chromium learnt `appearance` and gaps in flex boxes in the same release, 84.
if ('computedStyleMap' in Element.prototype && !CSS.supports('appearance', 'none')) void import('./flexGap').then(gaps => gaps.keepFlexItemsSpaced())

export {}
