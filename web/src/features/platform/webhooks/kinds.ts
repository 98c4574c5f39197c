import type { Schemas } from '@/api/served'

/** The kinds of event that an API key is allowed to receive. */
export function kindsOf(choices: Schemas['WebhookEndpointsChoices'] | undefined, keyId: string) {
  const key = choices?.keys.find(one => one.id === keyId)
  return choices?.kinds.filter(kind => key?.kinds.includes(kind.code)) ?? []
}
