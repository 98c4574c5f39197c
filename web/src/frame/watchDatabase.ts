function makeBanner(text: string, href: string, link: string) {
  const line = Object.assign(document.createElement('p'), { className: 'database-banner', textContent: text })
  line.setAttribute('role', 'alert')
  line.append(Object.assign(document.createElement('a'), { href, target: '_blank', textContent: link }))
  return (shown: boolean) => {
    if (!shown) line.remove()
    else if (!line.isConnected) document.body.append(line)
  }
}

/** Shows a banner, on the sign-in page too, while nothing can be saved: when a cluster's database cannot commit, or the data are a restored copy. */
export function watchDatabase() {
  const showNoStandby = makeBanner(
    '数据库无同步备库或无法连接主库，暂时不能登录、保存和接收数据。一分钟后如仍未恢复，请立即通知系统管理员恢复数据库服务器。', '/manual/cluster', '处理办法')
  const showRestored = makeBanner('本系统是从备份恢复的只读副本，不能办理事项，也不接收数据。如原系统已停用，请系统管理员', '/backups', '确认为正式系统')
  const timer = setInterval(() => void checkHealth(), 15_000)
  void checkHealth()

  async function checkHealth() {
    try {
      const { checks } = await (await fetch('/health/standby', { cache: 'no-store' })).json() as { checks: { standby?: string, restored?: string } }
      showRestored(Boolean(checks.restored))
      showNoStandby(checks.standby === 'unhealthy')
      // A standalone server has no standby to lose.
      if (!checks.standby && !checks.restored) clearInterval(timer)
    }
    catch {
      // The pages show their own error when the server does not answer.
    }
  }
}
