/** Derives a name such as 「Chrome 120，Windows」 from a user agent. Edge also claims to be Chrome, and Android to be Linux, so the rarer name wins. */
export function browserName(agent: string): string {
  const found = /(Edg|HuaweiBrowser|QQBrowser)\/(\d+)/.exec(agent) ?? /(Firefox|Chrome|Safari)\/(\d+)/.exec(agent)
  const system = ['HarmonyOS', 'Android', 'iPhone', 'Windows', 'Mac OS', 'Linux'].find(name => agent.includes(name))
  return found ? `${found[1] === 'Edg' ? 'Edge' : found[1]} ${found[2]}${system ? `，${system}` : ''}` : agent || '未说明的程序'
}
