<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText, sizeText, today } from '@/ui/format'

const id = String(useRoute().params.id)
const session = useSession()
const load = useLoad(() => get(`/api/archive-transfers/${id}/volumes`))
useLive('case-volumes', () => void load.reload())
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/archive-transfers/${id}`" topic="case-volumes" :title="it => it.number" :subtitle="it => `共 ${it.volumes} 卷`"
    :state="it => words.ArchiveTransferState[it.state]" :initial="() => ({ receivedOn: today() })"
    :facts="it => [
      ['接收单位', it.archive], ['移交人', it.byName], ['编制时间', shortText(it.madeAt)], ['接收人', it.receiver], ['接收日期', it.receivedOn],
      ['回执编号', it.receiptNumber],
    ]">
    <p v-if="thing.fileIds.length" class="line">回执：<FileLinks :ids="thing.fileIds" /></p>
    <p class="line">
      <b>移交清单</b>
      <a :href="`/api/archive-transfers/${id}/sheet`" download>下载清单</a>
      <a v-if="session.may('closeCases')" :href="`/api/archive-transfers/${id}/packages`" download>下载清单和全部档案包</a>
    </p>
    <p class="hint">如接收单位退回其中一卷，请点击其档号，再点击“登记退回”。</p>
    <LoadState :load="load">
      <template #default="{ data: lines }">
        <ol>
          <li v-for="line in lines" :key="line.volumeId">
            <RouterLink :to="`/case-volumes/${line.volumeId}`">{{ plainText(line.number) }}</RouterLink> {{ plainText(line.title) }}
            <p class="hint">
              第{{ line.edition }}版 · {{ words.ArchiveTerm[line.term].word }} · {{ line.pieces }} 件 · {{ line.pages }} 页 · {{ sizeText(line.size) }}
            </p>
            <p class="hint digest">校验值 {{ line.sha256 }}</p>
            <p v-if="line.returnedFor" class="fault">已退回：{{ plainText(line.returnedFor) }}</p>
          </li>
        </ol>
      </template>
    </LoadState>
  </WorkflowPage>
</template>

<style scoped>
.line { display: flex; flex-wrap: wrap; gap: var(--gap-3); margin: var(--gap-3) 0 var(--gap-2); }
ol { margin: 0; padding-left: 2.5em; } li { padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
.digest { word-break: break-all; }
</style>
