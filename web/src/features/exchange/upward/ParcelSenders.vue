<script setup lang="ts">
import { computed } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import PartnerBatch from './PartnerBatch.vue'

/** The senders whose parcels this bureau accepts, and the area code and key that others need to accept this bureau's parcels. */
const session = useSession()
const { data, reload } = useLoad(() => get('/api/parcel-senders'))
useLive(['upward-batches', 'clues'], () => void reload())
const lowerSenders = computed(() => data.value?.senders.filter(one => !one.form) ?? [])
const partners = computed(() => data.value?.senders.filter(one => one.form) ?? [])
async function removeSender(sender: Schemas['KnowSenderSender']) {
  if (!await confirmAction(`移除${sender.name}后，不再接收其交换包；已收到的交换包予以保留。`, '移除')) return
  await perform(() => call('DELETE', `/api/parcel-senders/${sender.id}`), '已移除')
  await reload()
}
</script>

<template>
  <section v-if="data" class="senders" aria-label="发送方">
    <p>
      <b>下级的发送方</b>
      <span v-if="!lowerSenders.length" class="hint">暂无。登记后方可接收其交换包。</span>
      <el-tag v-for="one in lowerSenders" :key="one.id" :closable="session.may('reportUpward')" @close="removeSender(one)">
        {{ plainText(one.name) }}（{{ dayText(one.knownAt) }} 登记）
      </el-tag>
      <RequestButton path="/api/parcel-senders" word="登记发送方" size="small" permission="reportUpward" next="同一区划再次登记，即更换其公钥。" @done="reload" />
    </p>
    <p>
      <b>外地的协作单位</b>
      <span v-if="!partners.length" class="hint">暂无。如对方也使用本系统，互相登记后，移送的线索和办理结果通过交换包传递。</span>
      <RequestButton path="/api/parcel-senders/partners" word="登记协作单位" size="small" permission="reportUpward" next="对方也须登记本局。同一区划再次登记，即更换其公钥。"
        @done="reload" />
    </p>
    <p v-for="one in partners" :key="one.id">
      <el-tag :closable="session.may('reportUpward')" @close="removeSender(one)">{{ plainText(one.name) }}（{{ one.area }}）</el-tag>
      <PartnerBatch :partner="one" />
    </p>
    <details>
      <summary>本局的区划代码和公钥（请通过公文等途径告知对方）</summary>
      <p>区划代码 {{ data.area }}</p>
      <el-input :model-value="data.keys" type="textarea" readonly :rows="3" aria-label="本局的公钥" />
    </details>
  </section>
</template>

<style scoped>
.senders { margin: 0 var(--gap-4) var(--gap-3); }
p { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); margin: var(--gap-2) 0; } summary { color: var(--ink-2); }
</style>
