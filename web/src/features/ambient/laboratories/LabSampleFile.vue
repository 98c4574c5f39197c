<script setup lang="ts">
import { useRoute } from 'vue-router'
import { file, get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import type { FieldOverrides } from '@/ui/formOptions'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { isoText, shortText } from '@/ui/format'
import AnalysisChain from './AnalysisChain.vue'
import { byText, choiceOf } from './choices'

type Sample = RowOf<'/api/lab-samples'>

const id = String(useRoute().params.id)
const { data, reload } = useLoad(async () => {
  const { thing: sample } = await file<Sample>(`/api/lab-samples/${id}`)
  return { sample, station: await get(`/api/laboratories/${sample.laboratoryId}`) }
})
useLive('lab-samples', () => void reload())

const indexesOf = (sample: Sample, struck: boolean) => sample.analyses.flatMap(({ made }, at) => (Boolean(made.struck) === struck ? [at] : []))
function overridesFor(act: string): FieldOverrides {
  if (!data.value) return {}
  const { sample, station } = data.value
  const validItems = sample.analyses.filter(({ made }) => !made.struck).map(({ made }) => made.item)
  if (act === 'strike') return { item: byText(validItems) }
  const items = station.items.filter(item => item.matrix === sample.matrix)
  const multiMethodItems = items.filter(item => items.some(other => other !== item && other.name === item.name))
  return {
    item: choiceOf(items, item => [item.name, item.unit ? `${item.name}（${item.unit}）` : item.name]),
    method: multiMethodItems.length ? byText(multiMethodItems.map(item => item.method)) : null,
    instrumentId: choiceOf(station.instruments, one => [one.id, `${one.number} ${one.kindName}${one.unfit ? `（${one.unfit}）` : ''}`]),
    ...(!validItems.length && { why: null }),
  }
}
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/lab-samples/${id}`" topic="lab-samples" :title="it => `样品 ${it.number}`" :subtitle="it => it.laboratoryName"
    :state="it => words.LabSampleState[it.state]" :initial="() => ({ at: isoText() })" :overrides="overridesFor"
    :looks="{ void: { danger: true } }"
    :facts="it => [
      ['来源', it.origin], ['类别', words.SampleMatrix[it.matrix].word], ['采样', `${it.takenBy} ${shortText(it.takenAt)}`],
      ['接收', `${it.receivedBy} ${shortText(it.receivedAt)}`], ['待测项目', it.wanted], ['样品状态', it.condition], ['提示', it.doubts],
    ]">
    <h3 class="subheading">
      结果和溯源
      <RouterLink v-if="thing.siteId" class="beside-heading" :to="`/sites/${thing.siteId}`">点位的数据</RouterLink>
      <RouterLink v-if="thing.bottleId" class="beside-heading" :to="`/samples/${thing.bottleId}`">样品瓶的流转</RouterLink>
    </h3>
    <AnalysisChain v-for="place in indexesOf(thing, false)" :key="place" :sample="thing" :place="place" />
    <p v-if="!indexesOf(thing, false).length" class="hint">暂无结果。每个项目由分析人员本人录入，并附原始记录。</p>
    <h3 v-if="indexesOf(thing, true).length" class="subheading">更正前的记录</h3>
    <AnalysisChain v-for="place in indexesOf(thing, true)" :key="place" :sample="thing" :place="place" />
  </WorkflowPage>
</template>
