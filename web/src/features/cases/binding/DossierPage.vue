<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import ScanStack from '@/ui/signed-copies/ScanStack.vue'
import SignedCopy from '@/ui/signed-copies/SignedCopy.vue'
import { useSignedCopies } from '@/ui/signed-copies/useSignedCopies'
import StampState from '@/ui/StampState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useStamps } from '@/ui/useStamps'
import { dayText, plainText, shortText } from '@/ui/format'
import DossierButton from './DossierButton.vue'

/** The contents of a case file, in the order of binding, beside the case's history checked against the evidence log. */
const id = usePage().param('id')
const load = useLoad(() => get(`/api/cases/${id}/dossier/contents`))
const paperIds = () => load.data.value?.items.flatMap(item => item.paperId ?? []) ?? []
const stamps = useStamps(paperIds)
const copies = useSignedCopies(paperIds)
useLive('cases', () => void load.reload())
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: file }">
      <header>
        <div><h1>案卷</h1><RouterLink :to="`/cases/${id}`">{{ file.number }} {{ plainText(file.title) }}</RouterLink></div>
        <DossierButton :id="id" large />
      </header>
      <div class="halves">
        <section class="card">
          <h2 class="gap-below">卷内目录 <small>按《生态环境行政处罚办法》第七十九条排列</small></h2>
          <p v-if="!file.items.length" class="hint">暂无文书和证据。</p>
          <table class="ruled">
            <tbody>
              <template v-for="(item, at) in file.items" :key="at">
                <tr v-if="item.part !== file.items[at - 1]?.part" :class="{ side: item.side }">
                  <th colspan="3" scope="rowgroup">{{ item.side ? '副卷' : '正卷' }} · {{ words.DossierPart[item.part].word }}</th>
                </tr>
                <tr>
                  <td>
                    <RouterLink v-if="item.paperId" :to="`/papers/${item.paperId}`">{{ item.title }}</RouterLink>
                    <RouterLink v-else-if="item.path" :to="item.path">{{ plainText(item.title) }}</RouterLink>
                    <a v-else-if="item.fileId" :href="`/api/files/${item.fileId}`" target="_blank" rel="noopener">{{ plainText(item.title) }}</a>
                    <template v-else>{{ plainText(item.title) }}</template>
                    <div class="in-row-wide">
                      <StampState :stamp="stamps.of(item.paperId)" @asked="stamps.reload()" />
                      <SignedCopy :paper="copies.of(item.paperId)" @changed="copies.reload()" />
                    </div>
                  </td>
                  <td class="hint">{{ item.number ?? plainText(item.by) }}</td>
                  <td class="unbroken hint">{{ dayText(item.day) }}</td>
                </tr>
              </template>
            </tbody>
          </table>
          <ScanStack :papers="copies.all()" @changed="copies.reload()" />
        </section>
        <section class="card">
          <h2 class="gap-below">办案经过与存证日志核对</h2>
          <p class="finding gap-below" :class="{ broken: !file.whole }" role="status">{{ file.finding }}</p>
          <table class="ruled">
            <thead><tr><th scope="col">时间</th><th scope="col">步骤</th><th scope="col" class="unbroken">日志序号</th><th scope="col">核对</th></tr></thead>
            <tbody>
              <tr v-for="step in file.steps" :key="step.id">
                <td class="unbroken hint">{{ shortText(step.at) }}</td>
                <td>{{ plainText(step.title) }} <span class="hint">{{ plainText(step.personName) }}</span></td>
                <td>{{ step.logIndex ?? '尚无' }}</td>
                <td class="unbroken"><StateTag v-bind="words.StepProof[step.proof]" /></td>
              </tr>
            </tbody>
          </table>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
header { display: flex; flex-wrap: wrap; align-items: flex-end; justify-content: space-between; gap: var(--gap-3); margin-bottom: var(--gap-3); }
h2 small { color: var(--ink-2); font-size: 13px; font-weight: 400; }
.halves { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-3); align-items: start; }
th, td { overflow-wrap: anywhere; }
tbody th { background: #f3f6f4; } .side th { background: #fdf6e3; }
.broken { color: var(--overdue-text); font-weight: 600; }
@media (max-width: 1100px) { .halves { grid-template-columns: minmax(0, 1fr); } }
</style>
