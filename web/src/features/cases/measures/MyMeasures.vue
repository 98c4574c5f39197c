<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get, pathOf } from '@/api/client'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import ClockTable from '../ordinary/ClockTable.vue'
import { filingFit } from './filings'

/** The measures against the enterprise in one case, and the documents that it may submit. */
const id = usePage().param('id')
const load = useLoad(() => get(`/api/my/cases/${id}/measures`))
useLive('seizures', () => void load.reload())
useLive('curbs', () => void load.reload())
const open = ref(false)
const action = shallowRef({ path: '', act: '', word: '', version: 0 })
function openForm(path: string, act: string, word: string, version: number) {
  action.value = { path: pathOf(path, act), act, word, version }
  open.value = true
}
</script>

<template>
  <div class="in-column">
    <header class="card in-row-wide to-ends"><h1>查封扣押和限产停产</h1><RouterLink :to="`/my-cases/${id}`">案件和文书</RouterLink></header>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="data.length === 0" kind="nothing-found" title="本案无查封扣押和限产停产措施" />
        <section v-for="one in data" :key="one.path" class="card in-column">
          <div class="in-row-wide to-ends">
            <h2>{{ one.facts.measure }} {{ one.facts.number }}（{{ one.state }}）</h2>
            <el-button v-for="next in one.next.filter(each => !each.blocked)" :key="next.act" type="primary"
              @click="openForm(one.path, next.act, next.word, one.version)">
              {{ next.word }}
            </el-button>
          </div>
          <p>{{ plainText(one.demands) }}</p>
          <p class="hint">{{ dayText(one.facts.from) }} 起{{
            one.facts.endedOn ? `，${dayText(one.facts.endedOn)} 解除` : one.facts.until ? `，至 ${dayText(one.facts.until)}` : '，至解除之日' }}</p>
          <p v-for="next in one.next.filter(each => each.blocked)" :key="next.act" class="hint">{{ next.blocked }}</p>
          <ClockTable :clocks="one.clocks" />
        </section>
      </template>
    </LoadState>
    <RequestForm v-model:open="open" :path="action.path" :title="action.word" :verb="action.word" :extra-body="{ version: action.version }"
      :overrides="filingFit(action.act, true)" @done="load.reload()" />
  </div>
</template>
