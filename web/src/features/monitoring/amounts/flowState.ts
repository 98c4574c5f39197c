/** The states in which a logger may send the flow of waste gas. */
export const flowStates = { standardDry: '标准状态干基', standardWet: '标准状态湿基', actual: '工况湿基' } as const

export type FlowState = keyof typeof flowStates
