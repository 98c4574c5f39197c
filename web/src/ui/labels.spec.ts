import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

/** Words that a bureau does not use as labels, with what it says instead. */
const retired: [RegExp, string][] = [
  [/[>"']经过[ <"']/, '办理记录'],
  [/[>"']找谁[<"']/, '联系人'],
  [/[>"']现在怎样[<"']/, '持续情况'],
  [/[>"']等他人[<"']/, '在办'],
  [/label="等待"/, '当前环节'],
  [/密数/, '随机种子'],
  [/公开数(?!据)/, '公开随机数'],
  [/排除任务/, '撤销任务'],
  [/先办这几件|优先办理/, '我的待办'],
  [/(?:title: '|(?:none|empty|empty-text)=")还没有/, '暂无 or 尚未'],
  [/编号 (?:\{\{ |\$\{)[\w.]*problem[\w.]*\.code/, 'CodeLink'],
]

// The citizen's form speaks plainly, and the fields of a rule are named as in its file.
const plain = /(?:PublicComplaint\.vue|ruleValues\.ts|\.spec\.ts)$|^api[\\/]/

it('shows no retired word as a label', () => {
  const folder = join(process.cwd(), 'src')
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(name => /\.(?:vue|ts)$/.test(name) && !plain.test(name))
  const found = files.flatMap((name) => {
    const text = readFileSync(join(folder, name), 'utf8')
    return retired.filter(([word]) => word.test(text)).map(([word, better]) => `${name}: ${word.source}, say ${better}`)
  })
  expect(files.length).toBeGreaterThan(100)
  expect(found).toEqual([])
})
