// The sign-in page, which everyone loads first, on any computer. Its form is in the HTML itself and waits for no library.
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

const findElement = <T extends HTMLElement>(name: string) => document.querySelector<T>(name)!
const account = findElement<HTMLInputElement>('#account')
const password = findElement<HTMLInputElement>('#password')
const code = findElement<HTMLInputElement>('#code')
const showButton = findElement<HTMLButtonElement>('#show')
const refusal = findElement('#refusal')
const submitButton = findElement<HTMLButtonElement>('#enter')
const urlParams = new URLSearchParams(location.search)
// The path is appended to the origin, so it can only lead to a page of this installation.
const returnPath = urlParams.get('then')?.startsWith('/') ? urlParams.get('then')! : '/'

/** `outside`: the identity service has authenticated the person. `binding`: it has, and the person now proves by password which account is theirs. */
let way: 'password' | 'outside' | 'binding' = 'password'

/** Creates an element with plain text, never markup. */
function createElement(tag: string, text: string) {
  const element = document.createElement(tag)
  element.textContent = text
  return element
}

const updateButton = () => { submitButton.disabled = way === 'outside' ? !code.value : !account.value || !password.value }

function showNote(text: string) {
  findElement('#note').textContent = text
  findElement('#note').hidden = !text
}

function askCode() {
  findElement('#second').hidden = false
  findElement('#with-code').hidden = true
  code.focus()
}

function setWay(next: typeof way) {
  way = next
  findElement('#first').hidden = way === 'outside'
}

function showProblem(problem: Problem | undefined) {
  refusal.hidden = !problem
  if (!problem) return
  const help = createElement('a', '错误代码') as HTMLAnchorElement
  Object.assign(help, { className: 'code', href: `/help/${problem.code}`, target: '_blank', rel: 'noopener', title: '遇到提示怎么办' })
  refusal.replaceChildren(problem.title, problem.detail && `；${problem.detail}`, '（', help, '）')
}

async function signIn(page = returnPath) {
  submitButton.disabled = true
  submitButton.textContent = '正在登录…'
  showProblem(undefined)
  try {
    const typedCode = code.value.trim() || null
    if (way === 'outside') await call('POST', '/api/session/outside', { code: typedCode })
    else await call('POST', '/api/session', { name: account.value.trim(), password: password.value, code: typedCode })
    if (way === 'binding') await bind()
    location.assign(location.origin + page)
  }
  catch (thrown) {
    onRefusal(asProblem(thrown))
    submitButton.textContent = way === 'binding' ? '登录并绑定' : '登录'
    updateButton()
  }
}

// Signs out if binding fails: a user who sees a refusal assumes that they are signed out, and may walk away.
async function bind() {
  try { await call('POST', '/api/session/outside/bind') }
  catch (thrown) {
    await call('DELETE', '/api/session')
    throw thrown
  }
}

function onRefusal(problem: Problem) {
  const next = problem.code === 'code-wanted' || problem.code === 'outside-unbound'
  showNote(next ? problem.title : '')
  showProblem(next ? undefined : problem)
  code.value = ''
  if (problem.code.startsWith('code-')) askCode()
  else if (problem.code === 'outside-unbound') setWay('binding')
  else if (problem.code === 'sign-in-failed') findElement('#with-code').hidden = !findElement('#second').hidden
  else if (way === 'outside' || problem.code.startsWith('outside-')) setWay('password')
}

function createCard(one: Schemas['DemoAccountsView']) {
  const button = document.createElement('button')
  button.type = 'button'
  button.append(createElement('b', one.title), createElement('span', `${one.person} · ${roleWords[one.role]}`), createElement('code', one.name))
  button.onclick = () => {
    account.value = one.name
    password.value = one.password
    showProblem(undefined)
    updateButton()
    for (const other of document.querySelectorAll('.cards button')) other.classList.toggle('chosen', other === button)
  }
  return button
}

const mainAccounts = ['zhidui', 'zhifa1', 'fagui', 'juzhang', 'jianguan', 'qiye1']

function offerDemo(accounts: Schemas['DemoAccountsView'][]) {
  const start = findElement<HTMLButtonElement>('#start')
  const guide = accounts.find(one => one.name === 'zhidui')
  findElement('.cards').append(...mainAccounts.flatMap(name => accounts.filter(one => one.name === name)).map(createCard))
  findElement('details .cards').append(...accounts.filter(one => !mainAccounts.includes(one.name)).map(createCard))
  findElement('#demo').hidden = false
  start.hidden = !guide
  start.onclick = () => {
    if (!guide) return
    account.value = guide.name
    password.value = guide.password
    void signIn('/complaints?tour')
  }
  followDemo(({ open, percent }) => {
    start.disabled = findElement('#posts').hidden = !open
    findElement('#filling').hidden = percent === 100
    findElement<HTMLProgressElement>('#filling progress').value = percent
    findElement('#filling span').textContent = open ? `系统已可使用，其余数据正在导入（${percent}%）。` : `正在生成演示城市最近几周的事项，完成后即可使用（${percent}%）。`
  })
}

showButton.onclick = () => {
  const plain = password.type === 'password'
  password.type = plain ? 'text' : 'password'
  showButton.textContent = plain ? '隐藏' : '显示'
  showButton.setAttribute('aria-pressed', String(plain))
}
findElement('#with-code').onclick = askCode
findElement('form').oninput = updateButton
findElement('form').onsubmit = event => {
  event.preventDefault()
  if (!submitButton.disabled) void signIn()
}
// A browser may have filled the form by itself.
updateButton()
watchDatabase()
const troubles: Record<string, string> = {
  away: '统一身份认证服务暂无响应。请稍后再试，或用账号和密码登录。',
  failed: '统一身份认证未通过。请重试，或用账号和密码登录；如仍未通过，请联系系统管理员。',
}
const outsideResult = urlParams.get('outside')
if (outsideResult) history.replaceState(null, '', `/sign-in?then=${encodeURIComponent(returnPath)}`)
if (outsideResult === 'back') {
  setWay('outside')
  void signIn()
}
// An administrator's test sign-in returns through this page, because the session cookie is not sent on the way back from another site.
else if (outsideResult === 'tried') location.replace(location.origin + returnPath)
else if (outsideResult === 'away' || outsideResult === 'failed') showNote(troubles[outsideResult]!)
void get('/api/session/outside').then(({ name, site }) => {
  const href = `${site}/api/session/outside/start?then=${encodeURIComponent(returnPath)}`
  if (name) Object.assign(findElement('#outside'), { textContent: `用${name}登录`, href, hidden: false })
}, () => {})
void get('/api/public/place').then(({ bureau }) => {
  if (bureau) Object.assign(findElement('#bureau'), { textContent: bureau, hidden: false })
}, () => {})
// A 404 means that this is not a demo installation; any other error will be reported at sign-in.
void get('/api/demo/accounts').then(accounts => { if (accounts.length > 0) offerDemo(accounts) }, () => {})
