// Reads every refusal out of the server's source, so that the help page cannot know less than the program says.
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'

const source = fileURLToPath(new URL('../../src', import.meta.url))
const calls = /(?:Refusal\.Of(?:Field|Caller)?|new Refusal|Problems\.Make|(?<![\w.])Make)\(/g
const rooms = {
  Monitoring: '监测、督办', Matters: '线索、任务、案件', Registry: '企业、人员、登录', Platform: '通用', Insight: '报告、公开', Staff: '培训、装备',
  Ambient: '环境质量', Exchange: '数据开放',
  Judgement: '规则', Vocabulary: '代码录入', Host: '通用',
}

const stale = '现在的状态不允许这一步。页面上列出了现在可以办理的事项；刚被他人办理过的，请刷新后再看。'
const unfit = '没有填写、过长或者超出了范围。请按这一项旁边的提示改正。'

const files = folder => readdirSync(folder, { withFileTypes: true }).flatMap(entry =>
  entry.isDirectory() ? (/^(bin|obj)$/.test(entry.name) ? [] : files(join(folder, entry.name))) : entry.name.endsWith('.cs') ? [join(folder, entry.name)] : [])

/** The string that begins at `at`, with holes for what is filled in; and where it ends. */
function literal(text, at) {
  const filled = text[at] === '$'
  let [said, i] = ['', at + (filled ? 2 : 1)]
  while (i < text.length && text[i] !== '"') {
    if (text[i] === '\\') { said += text[i + 1] === 'n' ? ' ' : text[i + 1]; i += 2 }
    else if (filled && /^(\{\{|\}\})/.test(text.slice(i, i + 2))) { said += text[i]; i += 2 }
    else if (filled && text[i] === '{') {
      let depth = 0
      do {
        if (text[i] === '"' || (text[i] === '$' && text[i + 1] === '"')) { i = literal(text, i).end; continue }
        depth += text[i] === '{' ? 1 : text[i] === '}' ? -1 : 0
        i++
      } while (depth > 0 && i < text.length)
      said += '…'
    }
    else { said += text[i]; i++ }
  }
  return { said, end: i + 1 }
}

/** The arguments of a call, each as the strings in it. */
function argumentsAt(text, at) {
  const found = [[]]
  for (let i = at, depth = 0; i < text.length;) {
    if (text[i] === '"' || (text[i] === '$' && text[i + 1] === '"')) {
      const { said, end } = literal(text, i)
      found.at(-1).push(said)
      i = end
      continue
    }
    if ('([{'.includes(text[i])) depth++
    if (')]}'.includes(text[i]) && --depth < 0) break
    if (text[i] === ',' && depth === 0) found.push([])
    i++
  }
  return found
}

/** Every code with what is said under it, by room of the program. */
export function refusals() {
  const found = new Map()
  const add = (code, said, room) => {
    if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(code ?? '') || !/[\u4e00-\u9fff]/.test(said)) return
    const one = found.get(code) ?? { code, room, says: [] }
    if (one.room !== room) one.room = '通用'
    if (!one.says.includes(said)) one.says.push(said)
    found.set(code, one)
  }
  for (const path of files(source)) {
    const text = readFileSync(path, 'utf8').replace(/^\s*\/\/.*$/gm, '')
    const room = rooms[/Qingjian\.(\w+)/.exec(relative(source, path))?.[1]] ?? '通用'
    for (const call of text.matchAll(calls)) {
      const parts = argumentsAt(text, call.index + call[0].length)
      const at = parts.findIndex(part => part.length > 0)
      // The sentence is the first argument in Chinese behind the code: before it may stand the name of a field.
      const said = parts.slice(at + 1).find(part => part.some(one => /[\u4e00-\u9fff]/.test(one)))
      if (at >= 0 && said) add(parts[at][0], said.join(''), room)
    }
    for (const [, word, code] of text.matchAll(/"([\u4e00-\u9fff]+)",[^;]{0,120}?\b(?:refusal|closed): "([a-z-]+)"/g))
      add(code, `${word}${stale}`, room)
    for (const [, label, code] of text.matchAll(/\[Asks\(\s*"([^"]+)"[^\]]*?\bCode = "([a-z-]+)"/g)) add(code, `“${label}”${unfit}`, room)
  }
  add('act-not-allowed', stale, '通用')
  add('field-unfit', `有一项${unfit}`, '通用')
  return [...found.values()].sort((a, b) => a.code.localeCompare(b.code))
}
