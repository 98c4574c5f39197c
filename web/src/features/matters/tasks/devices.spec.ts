import { expect, it } from 'vitest'
import { sortDevices } from './devices'

const devices = ['水质采样器', '烟气分析仪', '声级计', '扫描仪', '打印机'].map(name => ({ code: name, name }))
const groups = (task: string) => sortDevices(devices, task).map(group => group.some.map(one => one.name).join())

it('offers first the devices that suit the task, and office equipment last', () => {
  expect(groups('废水外排，夜间噪声')).toEqual(['水质采样器,声级计', '烟气分析仪', '扫描仪,打印机'])
  expect(groups('喷漆有异味')[0]).toBe('烟气分析仪')
  expect(groups('核对台账')).toEqual(['水质采样器,烟气分析仪,声级计', '扫描仪,打印机'])
})
