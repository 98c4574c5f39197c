function banner(text: string, href: string, link: string) {
  const line = Object.assign(document.createElement('p'), { className: 'database-banner', textContent: text })
  line.setAttribute('role', 'alert')
  line.append(Object.assign(document.createElement('a'), { href, target: '_blank', textContent: link }))
  return (shown: boolean) => {
    if (!shown) line.remove()
    else if (!line.isConnected) document.body.append(line)
  }
}

/** While the database of a cluster cannot commit, or the data are a restored copy, nothing can be saved. So a banner says it, on the sign-in page too. */
export function watchDatabase() {
  const showNoStandby = banner(
    '数据库没有同步备库或者连不上主库，暂时不能登录、保存和接收数据。一分钟后仍是这样，请立即通知系统管理员恢复数据库服务器。', '/manual/cluster', '处理办法')
  const showRestored = banner('本系统是从备份恢复的只读副本，不能办理事项，也不接收数据。如原系统已停用，请系统管理员', '/backups', '确认为正式系统')
  const timer = setInterval(() => void look(), 15_000)
  void look()

  async function look() {
    try {
      const { checks } = await (await fetch('/health/standby', { cache: 'no-store' })).json() as { checks: { standby?: string, restored?: string } }
      showRestored(Boolean(checks.restored))
      showNoStandby(checks.standby === 'unhealthy')
      // A server that works alone has no standby to lose.
      if (!checks.standby && !checks.restored) clearInterval(timer)
    }
    catch {
      // The pages say themselves when the program does not answer.
    }
  }
}
