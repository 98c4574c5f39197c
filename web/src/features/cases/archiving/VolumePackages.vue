<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText, sizeText } from '@/ui/format'
import TransferButton from './TransferButton.vue'

/** The archive packages of a case with their reports and receipts. With `brief`, as on the case page, only the newest is shown, without its report. */
const props = defineProps<{ caseId: string, brief?: boolean }>()
const session = useSession()
const load = useLoad(() => get(`/api/cases/${props.caseId}/volume`))
useLive(['case-volumes', 'cases'], () => void load.reload())
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { volume, proposedTerm, outdated, editions } }">
      <div class="packages">
        <h2 v-if="brief">
          档案 {{ plainText(volume?.number ?? '') }} <StateTag v-bind="words.VolumeState[volume?.state ?? 'waiting']" />
          <RouterLink class="beside-heading at-end" :to="volume ? `/case-volumes/${volume.id}` : '/case-volumes'">生成档案包和移交 ›</RouterLink>
        </h2>
        <p v-if="!volume || volume.state === 'waiting'" class="hint">
          款项了结、起诉期限届满后可归档。建议的保管期限是{{ words.ArchiveTerm[proposedTerm].word }}，归档时可另选。
        </p>
        <div v-else-if="volume.state === 'packing'" role="status">
          <p>{{ volume.progress ? '正在制作档案包' : '正在排队' }}，可关闭页面。</p>
          <el-progress :percentage="volume.progress" aria-label="制作进度" />
        </div>
        <el-alert v-else-if="volume.obstacle" :title="plainText(volume.obstacle)" type="warning" :closable="false" show-icon />
        <el-alert v-else-if="outdated" title="档案包生成后案件发生变化，需重新制作。状态在几分钟内更新。" type="warning" :closable="false" show-icon />
        <p v-else-if="!editions.length" class="hint">暂无档案包。</p>
        <article v-for="(one, at) in brief ? editions.slice(0, 1) : editions" :key="one.ordinal">
          <header>
            <b>档案包第{{ one.ordinal }}版</b>
            <span class="hint">{{ shortText(one.madeAt) }} · {{ one.pieces }} 件 · {{ one.pages }} 页 · {{ sizeText(one.size) }}</span>
            <a v-if="session.may('closeCases')" :href="`/api/case-volumes/${volume?.id}/package?edition=${one.ordinal}`" download>下载档案包</a>
            <TransferButton v-if="volume && at === 0 && !outdated" :rows="[volume]" />
          </header>
          <p v-for="sent in one.receipts" :key="sent.number">
            <RouterLink v-if="sent.transferId" :to="`/archive-transfers/${sent.transferId}`">{{ sent.number }}</RouterLink>
            <template v-else>{{ sent.number }}</template>
            · {{ plainText(sent.archive) }} ·
            <template v-if="sent.returnedFor">退回：{{ plainText(sent.returnedFor) }}</template>
            <template v-else-if="sent.receivedOn">{{ plainText(sent.receiver ?? '') }}于 {{ dayText(sent.receivedOn) }} 签收</template>
            <template v-else>等待签收</template>
          </p>
          <p v-if="!brief" class="hint digest">校验值（SHA-256）{{ one.sha256 }}</p>
          <details v-if="!brief" :open="at === 0">
            <summary>检测报告</summary>
            <ul>
              <li v-for="check in one.checks" :key="check.name">
                <b>{{ check.quality }} · {{ check.name }}</b>
                <span><StateTag v-bind="words.PackageFinding[check.finding]" /></span>
                <p>{{ check.detail }}</p>
              </li>
            </ul>
          </details>
        </article>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.packages, article { display: grid; gap: var(--gap-2); }
h2, header { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); }
.digest { word-break: break-all; }
ul { margin: 0; padding: 0; font-size: 13px; } li b { font-weight: 500; }
li { display: grid; grid-template-columns: 14em 6em minmax(0, 1fr); padding: 5px 0; border-bottom: 1px solid var(--line); }
@media (max-width: 700px) { li { grid-template-columns: 1fr auto; } li p { grid-column: 1 / -1; } }
</style>
