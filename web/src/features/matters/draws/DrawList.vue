<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import DrawForm from './DrawForm.vue'

/** 双随机抽查 by quarter. */
const session = useSession()
const isFormOpen = ref(false)
const quota = useLoad(() => get('/api/draws/proposal'), session.may('dispatchTasks'))
const shortfallText = computed(() => quota.data.value?.quotas.filter(one => Number(one.least)).map(one => `${one.name} ${one.least} 家`).join('，'))
useLive('draws', () => { if (quota.data.value) void quota.reload() })
type Row = RowOf<'/api/draws'>
const sumQuotas = (row: Row, of: 'objects' | 'count') => row.quotas.reduce((all, quota) => all + Number(quota[of]), 0)
</script>

<template>
  <ListPage name="draws" path="/api/draws" :row-path="row => `/draws/${row.id}`"
    :shows="['number', 'quarter', 'state', 'count', 'inspectors', 'valueName', 'valueOn', 'publishBy']"
    :looks="{ valueName: { label: '公开随机数' }, count: { label: '抽取', kind: 'text',
    text: row => `${sumQuotas(row, 'objects')} 家抽 ${sumQuotas(row, 'count')} 家` } }"
    :empty="{ title: '暂无抽查', detail: '由执法负责人点击“准备抽查”。先封存名单，公开随机数公布后再抽取，任何人均可复算结果。' }">
    <template #actions="{ reload }">
      <template v-if="session.may('dispatchTasks')">
        <el-button type="primary" @click="isFormOpen = true">准备抽查</el-button>
        <DrawForm v-model:open="isFormOpen" @done="id => { reload(); $router.push(`/draws/${id}`) }" />
      </template>
    </template>
    <template v-if="quota.data.value" #above>
      <p v-if="!quota.data.value.quotas.some(one => Number(one.objects))" class="quota">本辖区暂无可抽取的企业。</p>
      <p v-else class="quota">第{{ quota.data.value.quarter }}季度{{ shortfallText ? `还须抽取：${shortfallText}` : '的抽查比例已达到' }}。</p>
    </template>
  </ListPage>
</template>

<style scoped>
.quota { padding: var(--gap-3) var(--gap-4); color: var(--ink-2); }
</style>
