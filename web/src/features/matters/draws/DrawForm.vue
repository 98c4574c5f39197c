<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import ActDialog from '@/ui/ActDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/words'

/** 准备抽查: how many of each class, and the number to wait for. Everything else is in the registry. */
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()
const proposal = useLoad(() => get('/api/draws/proposal'), false)
const empty = () => ({
  valueName: '', valueOn: today(3), valueTime: '', publishBy: today(60), counts: {} as Record<string, number>, jointObjects: '', jointInspectors: '',
})
const model = ref(empty())
watch(open, async now => {
  if (!now) return
  model.value = empty()
  await proposal.reload()
  model.value.counts = { joint: 1, ...Object.fromEntries((proposal.data.value?.quotas ?? []).map(quota => [quota.code, Number(quota.least)])) }
})
/** Reasons with their names: a long list is not read line by line. */
const leftOut = computed(() => {
  const by = new Map<string, string[]>()
  for (const one of proposal.data.value?.leftOut ?? []) by.set(one.reason, [...by.get(one.reason) ?? [], one.name])
  return [...by]
})
let made = ''
async function save() {
  made = (await call('POST', '/api/draws', { ...model.value, valueTime: model.value.valueTime ? `${model.value.valueTime}:00` : null })).id
}
</script>

<template>
  <ActDialog v-model="model" v-model:open="open" title="准备抽查" verb="封存名单" next="名单和密数的指纹当场公开，之后谁也改不了。" :save="save"
    @done="emit('done', made)">
    <template v-if="proposal.data.value">
      <FormField field="counts" :label="`${proposal.data.value.year}年第${proposal.data.value.quarter}季度抽取`" required>
        <table class="quotas">
          <thead><tr><th>对象</th><th>名单中</th><th>至少</th><th>抽取（家）</th></tr></thead>
          <tbody><tr v-for="quota in proposal.data.value.quotas" :key="quota.code">
            <td>{{ quota.name }}</td><td>{{ quota.objects }}</td><td>{{ quota.least }}</td>
            <td><el-input-number v-model="model.counts[quota.code]" :min="0" :max="Number(quota.objects)" size="small" :aria-label="`${quota.name}抽取数`" /></td>
          </tr></tbody>
        </table>
        <p class="hint">每家由抽中的两名检查人员前往，可抽 {{ proposal.data.value.inspectors }} 名。</p>
        <details v-if="leftOut.length" class="hint"><summary>未列入 {{ proposal.data.value.leftOut.length }} 个，查看原因</summary>
          <p v-for="[reason, names] in leftOut" :key="reason">
            <b>{{ plainText(reason) }}</b>（{{ names.length }}）：{{ plainText(names.slice(0, 20).join('、')) }}{{ names.length > 20 ? ' 等' : '' }}
          </p>
        </details>
      </FormField>
    </template>
    <FormField v-slot="{ id }" field="valueName" label="公开数" required hint="现在谁也不知道、到时人人都能查到的数，例如某期彩票的开奖号码。">
      <el-input :id="id" v-model="model.valueName" maxlength="60" placeholder="例如：双色球第2026148期开奖号码" @keydown.enter.prevent />
    </FormField>
    <FormField v-slot="{ id }" field="valueOn" label="公布日期" required hint="当天由两人先后录入，随即抽取。">
      <el-date-picker :id="id" v-model="model.valueOn" value-format="YYYY-MM-DD" :clearable="false" />
    </FormField>
    <FormField v-slot="{ id }" field="valueTime" label="公布时刻" :required="model.valueOn === today()" hint="北京时间；今天晚些时候公布的必须写明。">
      <el-input :id="id" v-model="model.valueTime" type="time" class="time" @keydown.enter.prevent />
    </FormField>
    <FormField v-slot="{ id }" field="publishBy" label="查完并公开的期限" required hint="到期没有查完并公开，这次抽查作废。">
      <el-date-picker :id="id" v-model="model.publishBy" value-format="YYYY-MM-DD" :clearable="false" />
    </FormField>
  <details class="joint"><summary>与其他部门联合抽查</summary>
      <FormField v-slot="{ id }" field="jointObjects" label="共同监管的企业" hint="每行一家：名称或者信用代码，可从表格复制。它们单列一类抽取。">
        <el-input :id="id" v-model="model.jointObjects" type="textarea" :rows="3" />
      </FormField>
      <FormField v-slot="{ id }" field="jointInspectors" label="其他部门的检查人员" hint="每行一人：部门、姓名。每家企业从每个部门抽两人，同一次进门。">
        <el-input :id="id" v-model="model.jointInspectors" type="textarea" :rows="3" placeholder="市场监管局 王某" />
      </FormField>
      <FormField v-slot="{ id }" field="jointCount" label="联合抽取（家）"><el-input-number :id="id" v-model="model.counts.joint" :min="1" /></FormField>
    </details>
  </ActDialog>
</template>

<style scoped>
.quotas { width: 100%; border-collapse: collapse; }
.quotas th { text-align: left; font-weight: 400; color: var(--ink-2); }
.quotas th, .quotas td { padding: 6px 8px 6px 0; border-bottom: 1px solid var(--line); }
details p { margin: var(--gap-2) 0; }
.time { width: 140px; } .joint summary { margin-bottom: var(--gap-2); color: var(--accent); cursor: pointer; }
</style>
