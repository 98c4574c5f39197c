import type { Schemas } from '@/api/served'

export type Channel = Schemas['ChannelActionsView']
export type Template = Schemas['TemplateActionsView']
export type Choices = Schemas['SubscriptionActionsChoices']
export type Subscription = Schemas['SubscriptionActionsView']
export type MessageRow = Schemas['MessageRecordsRow']
export type ChannelKind = Channel['kind']

export const kindWords: Record<ChannelKind, string> = { email: '邮件', sms: '短信网关', weCom: '企业微信群机器人', dingTalk: '钉钉群机器人', feishu: '飞书群机器人',
  aliyunSms: '阿里云短信', tencentSms: '腾讯云短信', weComApp: '企业微信应用（发给本人）' }
/** Whether the message text is stored with the provider as a template. */
export const hasTemplate = (kind: ChannelKind) => kind === 'aliyunSms' || kind === 'tencentSms'
export const isText = (kind: ChannelKind) => kind === 'sms' || hasTemplate(kind)
export const isRobot = (kind: ChannelKind) => kind === 'weCom' || kind === 'dingTalk' || kind === 'feishu'
/** Label of the address that a person enters to be reached on this kind of channel. */
export const addressWords = (kind: ChannelKind) => (kind === 'email' ? '邮箱' : kind === 'weComApp' ? '企业微信账号' : '手机号码')

/** The vendors' default robot URLs. The secret part is filled in when sending. */
export const usualUrls: Partial<Record<ChannelKind, string>> = {
  weCom: 'https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key={密钥}',
  dingTalk: 'https://oapi.dingtalk.com/robot/send?access_token={密钥}',
  feishu: 'https://open.feishu.cn/open-apis/bot/v2/hook/{密钥}',
}

export const levelWords: Record<string, string> = { '': '全部级别', blue: '蓝色及以上', yellow: '黄色及以上', orange: '橙色及以上', red: '仅红色' }

/** The subscribed kinds as text, such as "督办单下发、督办单退回"; 全部类别 if none is chosen. */
export const kindsText = (subscription: Subscription, choices: Choices) =>
  subscription.kinds.length === 0 ? '全部类别' : subscription.kinds.map(code => choices.kinds.find(kind => kind.code === code)?.name ?? '其他').join('、')
