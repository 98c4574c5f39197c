/** 「Chrome 120，Windows」 out of what a browser says of itself. Edge also calls itself Chrome, and Android Linux: the rarer name counts. */
export function browserName(agent: string): string {
  const found = /(Edg|HuaweiBrowser|QQBrowser)\/(\d+)/.exec(agent) ?? /(Firefox|Chrome|Safari)\/(\d+)/.exec(agent)
  const system = ['HarmonyOS', 'Android', 'iPhone', 'Windows', 'Mac OS', 'Linux'].find(name => agent.includes(name))
  return found ? `${found[1] === 'Edg' ? 'Edge' : found[1]} ${found[2]}${system ? `，${system}` : ''}` : agent || '未说明的程序'
}
