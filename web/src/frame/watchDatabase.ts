/** While the database of a cluster cannot commit, no alarm reaches an inbox and nobody can sign in. So a banner says it, on the sign-in page too. */
export function watchDatabase() {
  const banner = document.createElement('p')
  banner.className = 'database-banner'
  banner.setAttribute('role', 'alert')
  banner.textContent = '数据库没有同步备库或者连不上主库，暂时不能登录、保存和接收数据。一分钟后仍是这样，请立即通知系统管理员恢复数据库服务器。'
  banner.append(Object.assign(document.createElement('a'), { href: '/manual/cluster', target: '_blank', textContent: '处理办法' }))
  const timer = setInterval(() => void look(), 15_000)
  void look()

  async function look() {
    try {
      const { checks } = await (await fetch('/health/standby', { cache: 'no-store' })).json() as { checks: { standby?: string } }
      if (checks.standby !== 'unhealthy') banner.remove()
      else if (!banner.isConnected) document.body.append(banner)
      // A server that works alone has no standby to lose.
      if (!checks.standby) clearInterval(timer)
    }
    catch {
      // The pages say themselves when the program does not answer.
    }
  }
}
