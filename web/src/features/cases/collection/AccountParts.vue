<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import FileLinks from '@/ui/FileLinks.vue'
import Money from '@/ui/Money.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { openWhy } from '@/ui/why'
import { dayText, factText, plainText } from '@/ui/format'
import { yuan } from '../ordinary/case'
import FineEquation from './FineEquation.vue'
import PaymentVoucher from './PaymentVoucher.vue'
import { fen, sumsOf } from './shares'

/** The money of a case as the office and the party both see it: its sums, the plan, and what was paid. */
const props = defineProps<{
  account: Schemas['ReadAccountView']
  /** Id of the case or on-the-spot penalty, for a reader in the office, who may open its files. */
  ownerId?: string
}>()
defineEmits<{ changed: [] }>()
const parts = computed(() => props.account.parts.map((part, at) => ({ ...part, name: props.account.parts.length > 1 ? `第 ${at + 1} 期` : '罚款' })))
const describeStatus = (part: Schemas['FinePart']) =>
  part.paidOn ? `${dayText(part.paidOn)} 缴清` : props.account.debt?.total === 0 ? '已核销' : part.dueOn && part.dueOn < props.account.on ? '逾期未缴清' : '未到期'
function explain() {
  const debt = props.account.debt
  if (debt) void openWhy({
    title: '应缴数额', conclusion: `截至 ${dayText(props.account.on)} 待缴 ${yuan(debt.total)}。`, rules: [], inputs: [{ label: '罚款', value: yuan(debt.fine) }],
    lines: debt.working.map(text => ({ text })),
  })
}
</script>

<template>
  <div class="account in-column-close small-text">
    <FineEquation :sums="sumsOf(account.balance)" />
    <p v-if="account.deferral">
      <b>{{ dayText(account.deferral.appliedOn) }} 申请延期（分期）缴纳</b>：{{ plainText(account.deferral.wish) }}（{{ plainText(account.deferral.hardship) }}）
      <FileLinks v-if="ownerId" :ids="account.deferral.fileIds" />
      <b>{{ !account.deferral.answeredOn ? '待答复' : `${dayText(account.deferral.answeredOn)} ${account.deferral.plan.length ? '同意' : '不同意'}` }}</b>
      <template v-if="account.deferral.answer">：{{ plainText(account.deferral.answer) }}</template>
    </p>
    <p v-for="(one, at) in account.objections" :key="at">
      <b>{{ dayText(one.on) }} 催告后陈述申辩</b>：{{ plainText(one.text) }}
      <FileLinks v-if="ownerId" :ids="one.fileIds" />
      <b>{{ !one.answeredOn ? '待复核' : `${dayText(one.answeredOn)} ${one.accepted ? '予以采纳' : '不予采纳'}` }}</b>
      <template v-if="one.answer">：{{ plainText(one.answer) }}</template>
    </p>
    <el-table v-if="parts.length" :data="parts" size="small">
      <TableColumn v-slot="{ row }" :of="parts" label="应缴">{{ row.name }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="parts" label="缴纳期限">{{ factText(row.dueOn ?? '待定') }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="parts" label="金额（元）" align="right"><Money :fen="fen(row.amount)" bare /></TableColumn>
      <TableColumn v-slot="{ row }" :of="parts" label="已缴（元）" align="right"><Money :fen="fen(row.paid)" bare /></TableColumn>
      <TableColumn v-slot="{ row }" :of="parts" label="加处罚款（元）" align="right">
        <Money :fen="fen(row.fee?.fee ?? 0)" bare />{{ row.fee?.capped ? '（已到上限）' : row.fee?.overdueDays ? `（${row.fee.overdueDays} 日）` : '' }}
      </TableColumn>
      <TableColumn v-slot="{ row }" :of="parts" label="情况">{{ describeStatus(row) }}</TableColumn>
    </el-table>
    <ul class="unmarked">
      <li v-if="account.debt?.confiscated">没收的违法所得待缴 {{ yuan(account.debt.confiscated) }}，不计加处罚款</li>
      <li v-for="one in account.contests" :key="one.trackId">
        {{ one.word }}期间（{{ dayText(one.from) }} 至{{ one.until ? ` ${dayText(one.until)}` : '今' }}）不计加处罚款{{ one.stayed && !one.until ? '，已停止执行' : '' }}
        <b v-if="one.result">{{ plainText(one.result) }}</b>
      </li>
      <li v-for="({ number, payment }, at) in account.payments" :key="at">
        {{ dayText(payment.on) }} {{ plainText(payment.channel) }} {{ yuan(payment.principal + payment.confiscated + payment.lateFee) }}
        <span class="hint">{{ number }} · {{ plainText(payment.receiptNo) }}</span>
        <PaymentVoucher v-if="ownerId" :owner-id="ownerId" :payment="payment" :is-open="account.openReceipts.includes(payment.receiptNo)"
          @changed="$emit('changed')" />
      </li>
      <li v-for="(one, at) in account.refunds" :key="`r${at}`">
        {{ dayText(one.on) }} 退还 {{ yuan(one.amount) }} <span class="hint">{{ plainText(one.voucherNo) }}</span>
      </li>
    </ul>
    <p v-if="account.debt"><button type="button" class="as-link no-print" @click="explain()">应缴数额计算过程 ›</button></p>
  </div>
</template>

<style scoped>
ul:empty { display: none; }
.files { margin-right: var(--gap-2); }
</style>
