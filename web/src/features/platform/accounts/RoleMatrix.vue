<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import PageTitle from '@/frame/PageTitle.vue'
import { roleWords } from '@/frame/roles'
import FormDrawer from '@/ui/FormDrawer.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'

const load = useLoad(() => get('/api/roles'))
const searchText = ref('')
const duties = computed(() => load.data.value?.duties ?? [])
const groups = computed(() => {
  const found = duties.value.filter(duty => (duty.group + duty.words).includes(searchText.value.trim()))
  return [...new Set(found.map(duty => duty.group))].map(name => ({ name, lines: found.filter(duty => duty.group === name) }))
})
const chosenRole = shallowRef<Schemas['RoleMatrixColumn']>()
const isDrawerOpen = ref(false)
function showRole(column: Schemas['RoleMatrixColumn']) {
  [chosenRole.value, isDrawerOpen.value] = [column, true]
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="card matrix print-whole">
        <header class="in-row-wide gap-below">
          <PageTitle />
          <el-input v-model="searchText" clearable placeholder="权限，例如：立案" aria-label="搜索权限" class="no-print" />
          <p class="hint">系统按本表授权，本表不可修改。岗位决定角色和辖区；同一案件的承办、审核和决定另须由不同人员办理。</p>
        </header>
        <div class="scroll print-whole" tabindex="0" role="region" aria-label="角色和权限对照表">
          <table>
            <thead>
              <tr>
                <td class="hint">点击角色名称，查看其全部权限{{ data.roles[0]!.posts === null ? '' : '和任职人员；数字为在任岗位数' }}</td>
                <th v-for="column in data.roles" :key="column.role" scope="col">
                  <button type="button" class="as-link" @click="showRole(column)">{{ roleWords[column.role] }}</button>
                  <small v-if="column.posts !== null">{{ column.posts }}</small>
                </th>
              </tr>
            </thead>
            <tbody v-for="group in groups" :key="group.name">
              <tr><th class="group" scope="rowgroup" :colspan="data.roles.length + 1">{{ group.name }}</th></tr>
              <tr v-for="line in group.lines" :key="line.words">
                <th scope="row">{{ line.words }}</th>
                <td v-for="{ role } in data.roles" :key="role" :class="{ has: line.roles.includes(role) }">{{ line.roles.includes(role) ? '✓' : '' }}</td>
              </tr>
            </tbody>
          </table>
          <p v-if="!groups.length" class="hint">未找到该权限，请更换关键词。</p>
        </div>
      </div>
    </template>
  </LoadState>
  <FormDrawer v-model="isDrawerOpen" :title="chosenRole ? roleWords[chosenRole.role] : '角色'" :width="560">
    <template v-if="chosenRole">
      <template v-if="chosenRole.posts !== null">
        <h3>在任 {{ chosenRole.posts }} 个岗位{{ chosenRole.posts > chosenRole.holders.length ? `，列出前 ${chosenRole.holders.length} 个` : '' }}</h3>
        <ul>
          <li v-for="(holder, at) in chosenRole.holders" :key="at">
            {{ plainText(holder.name) }}
            <span class="hint">{{ plainText(holder.title) }} · {{ holder.divisionName }}{{ holder.until ? ` · 至 ${dayText(holder.until)}` : '' }}</span>
          </li>
        </ul>
      </template>
      <h3>可办事项</h3>
      <ul><li v-for="duty in duties.filter(one => one.roles.includes(chosenRole!.role))" :key="duty.words">{{ duty.words }}</li></ul>
    </template>
  </FormDrawer>
</template>

<style scoped>
.matrix { display: flex; flex: 1; flex-direction: column; min-width: 0; }
header .el-input { width: 200px; }
.scroll { flex: 1 1 0; min-height: 320px; overflow: auto; }
table { width: 100%; font-size: 13px; }
thead th, thead td { position: sticky; top: 0; padding: var(--gap-1) 2px; background: #f0f4f2; vertical-align: bottom; }
thead th { width: 54px; font-weight: 400; } thead td { padding-left: var(--gap-2); }
thead button { width: 3.2em; line-height: 1.3; } small { display: block; color: var(--ink-2); font-size: 12px; font-weight: 600; }
tbody th { min-width: 220px; padding: 3px var(--gap-2); font-weight: 400; text-align: left; }
tbody th, tbody td { border-bottom: 1px solid var(--line); }
tbody .group { padding-top: var(--gap-2); font-weight: 600; }
tbody td { border-left: 1px solid var(--line); text-align: center; }
.has { background: var(--accent-soft); color: var(--accent); font-weight: 600; }
tbody tr:hover th[scope=row] { color: var(--accent); }
ul { margin: var(--gap-2) 0 var(--gap-4); padding-left: 1.3em; }
</style>
