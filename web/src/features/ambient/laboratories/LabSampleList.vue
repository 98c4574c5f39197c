<script setup lang="ts">
import { computed, ref, type Ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'
import { isoText, shortText } from '@/ui/format'
import { byName, choiceOf, useOpening } from './choices'

const [session, openCreated] = [useSession(), useOpening('/lab-samples')]
const form = { site: ref(false), bottle: ref(false) }
const { data, reload } = useLoad(() => Promise.all([get('/api/laboratories'), get('/api/sites/all'), get('/api/lab-samples/bottles')]), false)
const overrides = computed(() => ({
  laboratoryId: byName(data.value?.[0]),
  siteId: byName(data.value?.[1].filter(site => !site.closed)),
  bottleId: choiceOf(data.value?.[2], one => [one.id, `${one.code} · 封条${one.seal} · ${shortText(one.takenAt)} · ${one.factors}`]),
}))
const defaults = ref({})

async function openForm(open: Ref<boolean>) {
  await reload()
  defaults.value = { laboratoryId: data.value?.[0][0]?.id ?? null, receivedAt: isoText(), matrix: 'water' }
  open.value = true
}
</script>

<template>
  <ListPage name="lab-samples" path="/api/lab-samples" search-for="编号、点位、瓶号、监测站" :row-path="row => `/lab-samples/${row.id}`"
    :empty="{ title: '尚未接收样品', detail: '点位的样品和执法样品在此接收；分析、审核、签发由三人分别完成，然后出具报告。' }">
    <template v-if="session.may('reviewData')" #actions>
      <el-button type="primary" @click="openForm(form.site)">接收点位样品</el-button>
      <el-button @click="openForm(form.bottle)">接收执法样品</el-button>
      <RequestForm v-model:open="form.site.value" path="/api/lab-samples" title="接收点位样品" verb="接收" :initial="defaults" :overrides="overrides"
        @done="openCreated" />
      <RequestForm v-model:open="form.bottle.value" path="/api/lab-samples/of-bottle" title="接收执法样品" verb="接收" :initial="defaults" :overrides="overrides"
        @done="openCreated" />
    </template>
  </ListPage>
</template>
