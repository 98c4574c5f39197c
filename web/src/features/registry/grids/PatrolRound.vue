<script setup lang="ts">
import { computed, ref } from 'vue'
import { get, getAll } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { plainText, shortText, toMillis } from '@/ui/format'
import ProblemReport from './ProblemReport.vue'

/** 一次巡查: lets the user report problems during a patrol and end the patrol. Designed for a phone. */
const session = useSession()
const page = usePage(() => load.data.value && `巡查${load.data.value.gridName}`)
const id = page.param('id')
const load = useLoad(() => get(`/api/grids/patrols/${id}`))
const found = useLoad(() => getAll('/api/clues', { patrolId: id }))
useLive('clues', () => void found.reload())
const now = useNow()
const minutesElapsed = computed(() => Math.max(0, Math.floor((now.value - toMillis(load.data.value!.patrol.at)) / 60_000)))
const isReportOpen = ref(false)
const isEndOpen = ref(false)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { gridName, patrol, mine } }">
      <section class="card">
        <h1>{{ plainText(gridName) }} <StateTag v-bind="patrol.minutes ? { word: '已结束', tone: 'good' } : { word: '巡查中', tone: 'accent' }" /></h1>
        <p>{{ plainText(patrol.by) }}，{{ shortText(patrol.at) }} 开始，{{ patrol.minutes ? `用时 ${patrol.minutes} 分钟` : `已 ${minutesElapsed} 分钟` }}</p>
        <div v-if="session.may('registerClues')" class="acts in-row gap-above">
          <el-button type="primary" size="large" @click="isReportOpen = true">上报问题</el-button>
          <el-button v-if="!patrol.minutes && mine" size="large" @click="isEndOpen = true">结束巡查</el-button>
        </div>
        <template v-if="patrol.minutes">
          <h2 class="subheading">巡查情况</h2>
          <p class="written">{{ plainText(patrol.seen) }}</p>
          <a v-for="(file, at) in patrol.files" :key="file" :href="`/api/files/${file}`" target="_blank">照片 {{ at + 1 }}</a>
        </template>
        <h2 class="subheading">发现的问题</h2>
        <LoadState :load="found" :rows="2">
          <template #default="{ data: items }">
            <p v-if="!items.length" class="hint">本次巡查尚未上报问题。</p>
            <ul class="unmarked">
              <li v-for="clue in items" :key="clue.id">
                <RouterLink :to="`/clues/${clue.id}`">{{ plainText(clue.content) }}</RouterLink> <StateTag v-bind="words.ClueState[clue.state]" />
                <p class="hint">{{ plainText(clue.place) }} · {{ clue.number }}</p>
              </li>
            </ul>
          </template>
        </LoadState>
      </section>
      <ProblemReport v-model:open="isReportOpen" :patrol="id" @done="found.reload()" />
      <RequestForm v-model:open="isEndOpen" :path="`/api/grids/patrols/${id}/end`" :title="`结束巡查${gridName}`" verb="结束巡查" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.acts .el-button { flex: 1; max-width: 240px; margin: 0; }
a { margin-right: var(--gap-2); }
li { padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); overflow-wrap: anywhere; }
</style>
