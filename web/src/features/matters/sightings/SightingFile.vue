<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import PhotoRow from '@/ui/PhotoRow.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'

type Sighting = Schemas['ListSightingsDetails']
const id = String(useRoute().params.id)
const material = useLoad(() => get(`/api/sightings/${id}/material`))
useLive(['sightings', 'notebooks'], () => void material.reload())

const listFacts = (it: Sighting) => [
  ['看到的情况', it.matter], ['地点', it.place], ['位置', it.longitude === null ? '没有定位' : `${it.longitude.toFixed(5)}, ${it.latitude?.toFixed(5)}`],
  ['当事人', it.partyName || '不清楚'], ['类别', it.partyForm && words.PartyForm[it.partyForm].word], ['信用代码', it.creditCode],
  [it.partyForm === 'individualBusiness' ? '经营者' : '法定代表人或负责人', it.representative], ['住所', it.address],
  ['发现', shortText(it.foundAt)], ['开始检查', it.begunAt && shortText(it.begunAt)], ['当场检查的理由', it.urgency], ['收到报告', shortText(it.reportedAt)],
  ['审批', it.decidedAt && shortText(it.decidedAt)], ['不予批准的理由', it.refusedFor],
] as const

function prefillAction(it: Sighting) {
  const personName = it.partyForm === 'naturalPerson' && it.partyName
  return {
    kind: 'plant', name: personName ? `${it.partyName}（${it.place}）` : it.target, address: it.place, creditCode: it.creditCode,
    representative: personName || it.representative, enterpriseId: it.enterpriseId ?? material.data.value?.alike[0]?.id,
  }
}
</script>

<template>
  <WorkflowPage :path="`/api/sightings/${id}`" topic="sightings" :title="it => it.target" :state="it => words.SightingState[it.state]" :due="it => it.dueAt"
    :subtitle="it => `${[it.personName, it.secondName].filter(Boolean).join('、')}现场发现`" :facts="listFacts" :initial="prefillAction"
    :looks="{ refuse: { danger: true } }">
    <template #default="{ thing }">
      <LoadState :load="material">
        <template #default="{ data }">
          <div class="material">
            <p class="in-row-wide">
              <RouterLink v-if="thing.clueId" :to="`/clues/${thing.clueId}`">打开线索</RouterLink>
              <RouterLink v-if="data.recordId" :to="`/inspections/${data.recordId}`">检查笔录</RouterLink>
              <RouterLink v-if="thing.enterpriseId" :to="`/sources/${thing.enterpriseId}`">污染源档案</RouterLink>
              <RouterLink :to="`/notebooks/${thing.notebookId}`">手机上的逐条记录</RouterLink>
            </p>
            <p v-if="data.obstacle" class="caution">笔录未入卷：{{ plainText(data.obstacle) }}</p>
            <div v-if="data.alike.length">
              <h3>建档前请核对，是否为以下单位之一</h3>
              <p v-for="one in data.alike" :key="one.id"><RouterLink :to="`/sources/${one.id}`">{{ plainText(one.name) }}</RouterLink>，{{ one.why }}</p>
            </div>
            <PhotoRow :ids="data.files.flatMap(one => one.shownId ?? [])" label="现场照片" />
            <a v-for="one in data.files.filter(file => !file.shownId)" :key="one.id" :href="`/api/files/${one.id}`" target="_blank" rel="noopener">
              录像或其他文件：{{ plainText(one.name) }}
            </a>
            <p v-if="data.awaited" class="caution">还有 {{ data.awaited }} 份尚未从手机上传完毕。</p>
            <details v-if="data.text.length && !data.recordId" open>
              <summary>现场签字的笔录</summary>
              <template v-for="part in data.text" :key="part.title">
                <h3 class="gap-above">{{ plainText(part.title) }}</h3>
                <p v-for="(text, at) in part.paragraphs" :key="at" class="written">{{ plainText(text) }}</p>
              </template>
            </details>
          </div>
        </template>
      </LoadState>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.material { display: grid; gap: var(--gap-3); margin-top: var(--gap-3); overflow-wrap: anywhere; }
summary { color: var(--accent); }
</style>
