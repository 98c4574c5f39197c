import { h, type FunctionalComponent, type VNodeChild } from 'vue'
import { RouterLink } from 'vue-router'
import { pathOf, targetOf, textOf, type Element, type ManualPage, type Part } from './parts'

function link({ to = '' }: Element, words: VNodeChild[], from: string): VNodeChild {
  const target = targetOf(to, from)
  if (target) return h(RouterLink, { to: pathOf(target.name, target.anchor) }, () => words)
  if (/^(https?:\/)?\//.test(to)) return h('a', { href: to, target: '_blank', rel: 'noopener' }, words)
  // A document for programmers: the package has it, the console does not.
  return h('span', [...words, h('span', { class: 'hint' }, `（见安装包里的技术文档 ${to.replace(/^(\.\.\/)+|#.*$/g, '')}）`)])
}

// The size of the walks' window keeps room for it: else a heading below would move away while it loads.
const picture = ({ to, parts }: Element) =>
  h('a', { href: to, target: '_blank', rel: 'noopener', title: '看大图' }, [h('img', { src: to, alt: textOf(parts), width: 1440, height: 900 })])

function draw(part: Part, from: string): VNodeChild {
  if (typeof part === 'string') return part
  if (part.tag === 'img') return picture(part)
  const inner = part.parts.map(each => draw(each, from))
  if (part.tag === 'a') return link(part, inner, from)
  return h(part.tag, { id: part.id, start: part.start }, inner)
}

/** The text of one page. */
export const ManualText: FunctionalComponent<{ page: ManualPage }> = ({ page }) => page.parts.map(part => draw(part, page.name))
ManualText.props = ['page']
