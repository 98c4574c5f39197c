// The first page of everyone, on whatever computer: its form stands in the document itself and waits for no library.
import '@/frame/olderBrowsers'
import '@/styles/tokens.css'
import '@/styles/base.css'
import './sign-in.css'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { followDemo } from '@/frame/demoProgress'
import { roleWords } from '@/frame/roles'
import { watchDatabase } from '@/frame/watchDatabase'

const part = <T extends HTMLElement>(name: string) => document.querySelector<T>(name)!
const account = part<HTMLInputElement>('#account')
const password = part<HTMLInputElement>('#password')
const code = part<HTMLInputElement>('#code')
const show = part<HTMLButtonElement>('#show')
const refusal = part('#refusal')
const enter = part<HTMLButtonElement>('#enter')
const asked = new URLSearchParams(location.search)
// After the origin any text is a page of this installation.
const then = asked.get('then')?.startsWith('/') ? asked.get('then')! : '/'

/** `outside`: the identity service has seen the person. `binding`: it has, and he shows by his password which account is his. */
let way: 'password' | 'outside' | 'binding' = 'password'

/** An element with text in it, never markup. */
function made(tag: string, text: string) {
  const element = document.createElement(tag)
  element.textContent = text
  return element
}

const ready = () => { enter.disabled = way === 'outside' ? !code.value : !account.value || !password.value }

function note(text: string) {
  part('#note').textContent = text
  part('#note').hidden = !text
}

function askCode() {
  part('#second').hidden = false
  part('#with-code').hidden = true
  code.focus()
}

function goBy(next: typeof way) {
  way = next
  part('#first').hidden = way === 'outside'
}

function say(problem: Problem | undefined) {
  refusal.hidden = !problem
  if (!problem) return
  const help = made('a', '错误代码') as HTMLAnchorElement
  Object.assign(help, { className: 'code', href: `/help/${problem.code}`, target: '_blank', rel: 'noopener', title: '遇到提示怎么办' })
  refusal.replaceChildren(problem.title, problem.detail && `；${problem.detail}`, '（', help, '）')
}

async function signIn(page = then) {
  enter.disabled = true
  enter.textContent = '正在登录…'
  say(undefined)
  try {
    const given = code.value.trim() || null
    if (way === 'outside') await call('POST', '/api/session/outside', { code: given })
    else await call('POST', '/api/session', { name: account.value.trim(), password: password.value, code: given })
    if (way === 'binding') await bind()
    location.assign(location.origin + page)
  }
  catch (thrown) {
    refused(asProblem(thrown))
    enter.textContent = way === 'binding' ? '登录并绑定' : '登录'
    ready()
  }
}

// Who reads a refusal takes himself for signed out, and may walk away.
async function bind() {
  try { await call('POST', '/api/session/outside/bind') }
  catch (thrown) {
    await call('DELETE', '/api/session')
    throw thrown
  }
}

function refused(problem: Problem) {
  const next = problem.code === 'code-wanted' || problem.code === 'outside-unbound'
  note(next ? problem.title : '')
  say(next ? undefined : problem)
  code.value = ''
  if (problem.code.startsWith('code-')) askCode()
  else if (problem.code === 'outside-unbound') goBy('binding')
  else if (problem.code === 'sign-in-failed') part('#with-code').hidden = !part('#second').hidden
  else if (way === 'outside' || problem.code.startsWith('outside-')) goBy('password')
}

function card(one: Schemas['DemoAccountsView']) {
  const button = document.createElement('button')
  button.type = 'button'
  button.append(made('b', one.title), made('span', `${one.person} · ${roleWords[one.role]}`), made('code', one.name))
  button.onclick = () => {
    account.value = one.name
    password.value = one.password
    say(undefined)
    ready()
    for (const other of document.querySelectorAll('.cards button')) other.classList.toggle('chosen', other === button)
  }
  return button
}

function offerDemo(accounts: Schemas['DemoAccountsView'][]) {
  const start = part<HTMLButtonElement>('#start')
  const guide = accounts.find(one => one.name === 'zhidui')
  part('.cards').append(...accounts.map(card))
  part('#demo').hidden = false
  start.hidden = !guide
  start.onclick = () => {
    if (!guide) return
    account.value = guide.name
    password.value = guide.password
    void signIn('/complaints?tour')
  }
  followDemo(({ open, percent }) => {
    start.disabled = part('#posts').hidden = !open
    part('#filling').hidden = percent === 100
    part<HTMLProgressElement>('#filling progress').value = percent
    part('#filling span').textContent = open ? `可以开始了，其余数据还在导入（${percent}%）。` : `正在办理演示城市最近几周的事项，办完就可以开始（${percent}%）。`
  })
}

show.onclick = () => {
  const plain = password.type === 'password'
  password.type = plain ? 'text' : 'password'
  show.textContent = plain ? '隐藏' : '显示'
  show.setAttribute('aria-pressed', String(plain))
}
part('#with-code').onclick = askCode
part('form').oninput = ready
part('form').onsubmit = event => {
  event.preventDefault()
  if (!enter.disabled) void signIn()
}
// A browser may have filled the form by itself.
ready()
watchDatabase()
const troubles: Record<string, string> = {
  away: '统一身份认证服务现在没有应答。请稍后再试，或者用账号和口令登录。',
  failed: '统一身份认证没有通过。请再试一次，或者用账号和口令登录；一直这样的请告诉系统管理员。',
}
const came = asked.get('outside')
if (came) history.replaceState(null, '', `/sign-in?then=${encodeURIComponent(then)}`)
if (came === 'back') {
  goBy('outside')
  void signIn()
}
// An administrator's trial comes by this page, because his session's cookie is not sent on the way back from another site.
else if (came === 'tried') location.replace(location.origin + then)
else if (came === 'away' || came === 'failed') note(troubles[came]!)
void get('/api/session/outside').then(({ name, site }) => {
  const href = `${site}/api/session/outside/start?then=${encodeURIComponent(then)}`
  if (name) Object.assign(part('#outside'), { textContent: `用${name}登录`, href, hidden: false })
}, () => {})
void get('/api/public/place').then(({ bureau }) => {
  if (bureau) Object.assign(part('#bureau'), { textContent: bureau, hidden: false })
}, () => {})
// 404 says that this is no demonstration; anything else will be told at sign-in.
void get('/api/demo/accounts').then(accounts => { if (accounts.length > 0) offerDemo(accounts) }, () => {})
