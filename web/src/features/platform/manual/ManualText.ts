import { h, type FunctionalComponent, type VNodeChild } from 'vue'
import { RouterLink } from 'vue-router'
import { pathOf, targetOf, textOf, type Element, type ManualPage, type Part } from './parts'

function renderLink({ to = '' }: Element, words: VNodeChild[], pageName: string): VNodeChild {
  const target = targetOf(to, pageName)
  if (target) return h(RouterLink, { to: pathOf(target.name, target.anchor) }, () => words)
  if (/^(https?:\/)?\//.test(to)) return h('a', { href: to, target: '_blank', rel: 'noopener' }, words)
  // A link to a document for programmers, which is in the installation package but not in the console.
  return h('span', [...words, h('span', { class: 'hint' }, `（见安装包中的技术文档 ${to.replace(/^(\.\.\/)+|#.*$/g, '')}）`)])
}

// Sets the window size used by the walks, to reserve room for the picture; otherwise a heading below would shift while it loads.
const renderPicture = ({ to, parts }: Element) =>
  h('a', { href: to, target: '_blank', rel: 'noopener', title: '查看大图' }, [h('img', { src: to, alt: textOf(parts), width: 1440, height: 900 })])

function renderPart(part: Part, pageName: string): VNodeChild {
  if (typeof part === 'string') return part
  if (part.tag === 'img') return renderPicture(part)
  const children = part.parts.map(each => renderPart(each, pageName))
  if (part.tag === 'a') return renderLink(part, children, pageName)
  return h(part.tag, { id: part.id, start: part.start }, children)
}

/** The text of one page. */
export const ManualText: FunctionalComponent<{ page: ManualPage }> = ({ page }) => page.parts.map(part => renderPart(part, page.name))
ManualText.props = ['page']
