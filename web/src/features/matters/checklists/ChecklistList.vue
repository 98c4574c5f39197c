<script setup lang="ts">
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import BeginButtons from './BeginButtons.vue'

/** 检查清单: the checklists shipped with the program, and the editions that bureaus wrote themselves. */
const session = useSession()
const shipped = useLoad(() => get('/api/shipped-checklists'))
</script>

<template>
  <ListPage name="checklists" path="/api/checklists" opens-at="all" search-for="名称、行业" :row-path="row => `/checklists/${row.id}`"
    :empty="{ title: '暂无本单位的清单', detail: '可新建清单，或打开内置清单进行修订。启用后将在本辖区取代同行业的内置清单。' }">
    <template #actions>
      <el-button v-if="session.may('dispatchTasks')" @click="$router.push('/checklists/import')">导入清单</el-button>
      <BeginButtons />
    </template>
    <template #above>
      <section class="shipped" aria-label="内置清单">
        <p><b>内置清单</b> <span class="hint">示例清单，用于本单位尚无清单的行业</span></p>
        <LoadState :load="shipped">
          <template #default="{ data }">
            <ul>
              <li v-for="one in data" :key="one.id" :title="one.industries">
                <RouterLink :to="`/shipped-checklists/${one.id}`">{{ one.title.replace('现场检查清单', '') }}</RouterLink>
                <span class="hint">{{ one.questions }} 项</span>
              </li>
            </ul>
          </template>
        </LoadState>
      </section>
    </template>
  </ListPage>
</template>

<style scoped>
.shipped { padding: var(--gap-3); }
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(220px, 1fr)); gap: 6px var(--gap-4); margin: var(--gap-2) 0 0; padding: 0; }
li { display: flex; align-items: baseline; gap: var(--gap-2); }
</style>
