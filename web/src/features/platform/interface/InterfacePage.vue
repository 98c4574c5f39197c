<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { interfaceDescription } from '@/api/client'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { numberText } from '@/ui/format'
import CallDetail from './CallDetail.vue'
import { callsOf, search, type Description } from './description'

const pageSize = 30
const withPages = ref(false)
const address = computed(() => (withPages.value ? '/openapi/v1.json' : '/openapi/stable.json'))
const load = useFollowingLoad(async () => await interfaceDescription(address.value) as Description)
const [searchText, forKeys, group, page, openCallKey] = [ref(''), ref(false), ref(''), ref(1), ref('')]
const allCalls = computed(() => (load.data.value ? callsOf(load.data.value) : []))
const matchingCalls = computed(() => search(allCalls.value, searchText.value).filter(call => call.forKeys || !forKeys.value))
const groups = computed(() => [...new Set(matchingCalls.value.map(call => call.group))].sort((a, b) => a.localeCompare(b, 'zh'))
  .map(name => ({ name, count: matchingCalls.value.filter(call => call.group === name).length })))
const groupCalls = computed(() => matchingCalls.value.filter(call => !group.value || call.group === group.value))
const pageCalls = computed(() =>
  groupCalls.value.slice((page.value - 1) * pageSize, page.value * pageSize).map(call => ({ call, key: call.method + call.path })))
watch([searchText, forKeys, address], () => { group.value = '' })
watch(groupCalls, () => { page.value = 1 })
</script>

<template>
  <PageTitle />
  <div class="card">
    <header class="in-row-wide gap-below">
      <el-input v-model="searchText" clearable placeholder="按用途或地址查找，例如：登记 企业" aria-label="查找接口" />
      <el-checkbox v-model="forKeys">仅看接口密钥可调用的接口</el-checkbox>
      <el-checkbox v-model="withPages">包含页面专用接口</el-checkbox>
      <a class="at-end" :href="address" download="qingjian-openapi.json">下载 <span lang="en">OpenAPI</span> 文档</a>
    </header>
    <p class="hint">对接其他系统请仅使用<RouterLink to="/manual/interface">稳定接口</RouterLink>，此类接口升级后不变；页面专用的接口可能改变。</p>
    <p class="hint">示例仅表明格式，其中的编号和取值均为虚构。修改事项时，<code>version</code> 填写最近读取的版本。被拒绝时，答复中有原因和<a href="/help" target="_blank">编号</a>。</p>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="!matchingCalls.length" kind="nothing-found" title="暂无符合条件的接口" detail="请更换或减少关键词。" />
        <div v-else class="panes">
          <nav aria-label="接口分组">
            <button type="button" :aria-pressed="!group" @click="group = ''">全部<span class="hint">{{ numberText(matchingCalls.length) }}</span></button>
            <button v-for="one in groups" :key="one.name" type="button" :aria-pressed="group === one.name" @click="group = one.name">
              {{ one.name }}<span class="hint">{{ one.count }}</span>
            </button>
          </nav>
          <div>
            <article v-for="{ call, key } in pageCalls" :key="key">
              <button type="button" :aria-expanded="openCallKey === key" @click="openCallKey = openCallKey === key ? '' : key">
                <code class="method" :class="{ writes: call.method !== 'GET' }">{{ call.method }}</code>
                <span class="summary">{{ call.summary }}<code class="code">{{ call.path }}</code></span>
                <StateTag v-if="call.forPages" word="页面专用" tone="near" />
                <StateTag v-if="call.forKeys" word="接口密钥可用" tone="accent" />
              </button>
              <CallDetail v-if="openCallKey === key" :description="data" :call="call" />
            </article>
            <el-pagination v-model:current-page="page" :total="groupCalls.length" :page-size="pageSize" :pager-count="5"
              layout="prev, pager, next" hide-on-single-page />
          </div>
        </div>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
h1 { margin-bottom: var(--gap-3); }
header .el-input { width: min(340px, 100%); }
.hint a { text-decoration: underline; }
.panes { display: grid; grid-template-columns: 190px minmax(0, 1fr); gap: var(--gap-4); align-items: start; margin-top: var(--gap-3); }
nav { position: sticky; top: 0; max-height: 72vh; overflow-y: auto; }
nav button, article > button {
  display: flex; gap: var(--gap-3); align-items: baseline; width: 100%; padding: 6px var(--gap-2);
  color: inherit; font: inherit; text-align: left; background: none; border: 0; cursor: pointer;
}
nav button { justify-content: space-between; }
button:hover, [aria-pressed='true'], article > [aria-expanded='true'] { background: var(--accent-soft); }
nav [aria-pressed='true'] { background: var(--accent-soft); font-weight: 600; }
article { border-bottom: 1px solid var(--line); }
.method { flex: none; width: 48px; color: var(--in-time-text); font: 600 12px var(--mono); } .writes { color: var(--near-text); }
.summary { display: flex; flex: 1; flex-wrap: wrap; gap: 0 var(--gap-3); align-items: baseline; min-width: 0; overflow-wrap: anywhere; }
.el-pagination { margin-top: var(--gap-3); }
@media (max-width: 700px) { .panes { grid-template-columns: minmax(0, 1fr); } nav { position: static; max-height: 160px; } }
</style>
