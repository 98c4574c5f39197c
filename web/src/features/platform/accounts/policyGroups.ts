import type { Schemas } from '@/api/served'

export type Policy = Schemas['SignInPolicy']
type KeyOfType<T> = { [Key in keyof Policy]: Policy[Key] extends T ? Key : never }[keyof Policy]

/** One line of the form; lines of kind `own` have a control of their own on the page. */
export type Setting = { label: string, hint?: string } & (
  | { kind: 'number', key: KeyOfType<number>, unit: string }
  | { kind: 'flag', key: KeyOfType<boolean> }
  | { kind: 'own', key: 'profile' | 'factorRoles' | 'officeNetworks' | 'codeHash' })

export const policyGroups: readonly { name: string, settings: readonly Setting[] }[] = [
  { name: '密码', settings: [
    { kind: 'own', key: 'profile', label: '密码规则', hint: '等级保护要求三种字符、定期更换；ASVS 仅要求长度足够且非弱密码' },
    { kind: 'number', key: 'leastLength', label: '密码最短', unit: '个字符' },
    { kind: 'number', key: 'leastLengthOfAdministrators', label: '管理员密码最短', unit: '个字符' },
    { kind: 'number', key: 'passwordDays', label: '密码使用期', unit: '天', hint: '0 为不限' },
    { kind: 'number', key: 'remembered', label: '不能重用的旧密码', unit: '个' },
    { kind: 'flag', key: 'refusesWeak', label: '拒绝弱密码', hint: '常见的词、键盘上相连的字符、重复、日期' },
  ] },
  { name: '动态码', settings: [
    { kind: 'own', key: 'factorRoles', label: '须用动态码的角色', hint: '尚未设置的人员，下一步操作前须先设置' },
    { kind: 'flag', key: 'factorOutside', label: '办公网以外须用动态码', hint: '包括企业用户和外出的手机' },
    { kind: 'own', key: 'officeNetworks', label: '办公网' },
    { kind: 'own', key: 'codeHash', label: '动态码算法', hint: '仅适用于此后设置的动态码；许多验证器仅支持“通用算法”' },
    { kind: 'flag', key: 'asksAgain', label: '授权前再次验证身份', hint: '修改账号、岗位和本策略，签发密钥和令牌，作出、变更、撤销处罚决定' },
  ] },
  { name: '会话', settings: [
    { kind: 'number', key: 'idleMinutes', label: '无操作退出', unit: '分钟' },
    { kind: 'number', key: 'idleMinutesOfAdministrators', label: '管理员无操作退出', unit: '分钟' },
    { kind: 'number', key: 'sessionHours', label: '一次登录最长', unit: '小时' },
    { kind: 'number', key: 'mostSessions', label: '同时登录最多', unit: '处' },
  ] },
  { name: '防猜测', settings: [
    { kind: 'number', key: 'tries', label: '同一地址连续输错', unit: '次', hint: '锁定该账号在该地址的登录' },
    { kind: 'number', key: 'triesOfAccount', label: '一个账号累计输错', unit: '次', hint: '此后仅可从曾登录的地址，或连同动态码登录' },
    { kind: 'number', key: 'triesOfAddress', label: '一个地址十分钟内失败', unit: '次' },
    { kind: 'number', key: 'lockMinutes', label: '锁定', unit: '分钟', hint: '同一IP再次触发时，锁定时间加倍，最长4小时' },
  ] },
  { name: '请求频率（0 为不限）', settings: [
    { kind: 'number', key: 'callsPerMinute', label: '每人每分钟请求', unit: '次', hint: '包括个人令牌；接口密钥另有限额' },
    { kind: 'number', key: 'callsOfStrangers', label: '未登录的地址每分钟请求', unit: '次' },
    { kind: 'number', key: 'exportsPerHour', label: '每人每小时导出', unit: '次' },
  ] },
]
