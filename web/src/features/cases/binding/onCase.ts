import type { OnCase } from '../ordinary/beside'

export default {
  aside: ['confirmAddress', 'inviteToConfirm'],
  asks: {
    inviteToConfirm: () => ({
      next: '当事人同意后，盖章的文书可网上送达。',
      about: [['请注意', '当事人将在企业账号的待办中收到请求，此后可查看本案的名称、进展和办案人员。']],
    }),
  },
} satisfies OnCase
