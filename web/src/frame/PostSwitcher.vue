<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { perform, confirmAction } from '@/ui/feedback'
import { useSession } from './session'
import { useTabs } from './tabs'
import { useSwitchPost } from './useSwitchPost'

const session = useSession()
const tabs = useTabs()
const switchPost = useSwitchPost()
const router = useRouter()

const place = computed(() => session.post?.organisation ?? '')

async function runCommand(action: string) {
  if (action === 'out') {
    await perform(() => session.signOut())
    tabs.closeAll()
    await router.push('/sign-in')
    return
  }
  if (['me', 'phone', 'password', 'factor', 'signature'].includes(action)) return void router.push(`/${action}`)
  if (action === session.post?.id) return
  const post = session.posts.find(one => one.id === action)
  if (!post || !await confirmAction(`切换到“${post.organisation} ${post.title}”后，已打开的页签将关闭，可见范围随岗位变化。`, '切换岗位')) return
  await switchPost(post)
}
</script>

<template>
  <el-dropdown trigger="click" @command="runCommand">
    <button type="button" class="who" :aria-label="`当前用户 ${session.name}，${place}，点击切换岗位或退出`">
      <span class="name">{{ session.name }}</span><span class="post">（{{ place === session.post?.title ? place : `${place} · ${session.post?.title}` }}）</span>
      ▾
    </button>
    <template #dropdown>
      <el-dropdown-menu>
        <el-dropdown-item v-for="post in session.posts" :key="post.id" :command="post.id">
          <span class="tick">{{ post.id === session.post?.id ? '✓' : '' }}</span>{{
            post.organisation === post.title ? post.title : `${post.organisation} · ${post.title}`
          }}<span v-if="session.joined.includes(post.id)" class="hint">（兼任，办事无需切换）</span>
        </el-dropdown-item>
        <el-dropdown-item command="me" divided>我的会话与令牌</el-dropdown-item>
        <el-dropdown-item v-if="session.may('readClues')" command="phone">手机端</el-dropdown-item>
        <el-dropdown-item v-if="session.may('readCases')" command="signature">我的签名</el-dropdown-item>
        <el-dropdown-item command="password">修改密码</el-dropdown-item>
        <el-dropdown-item command="factor">动态码</el-dropdown-item>
        <el-dropdown-item command="out">退出登录</el-dropdown-item>
      </el-dropdown-menu>
    </template>
  </el-dropdown>
</template>

<style scoped>
.who {
  border: 0; background: none; cursor: pointer; color: var(--ink); white-space: nowrap; padding: 4px 6px;
  border-radius: var(--radius); font-size: 13px; max-width: min(460px, 34vw); overflow: hidden;
  text-overflow: ellipsis;
}
.who:hover { background: var(--page); }
.post { color: var(--ink-2); }
.tick { display: inline-block; width: 1.4em; color: var(--accent); }
@media (max-width: 1100px) { .post { display: none; } }
@media (max-width: 480px) { .who { max-width: 20vw; } }
</style>
