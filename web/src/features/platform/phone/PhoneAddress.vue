<script setup lang="ts">
import { get } from '@/api/client'
import Code from '@/field/ui/Code.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'

/** QR codes that open the field app on a phone. */
const load = useLoad(() => get('/api/phone-address'))
</script>

<template>
  <div class="phone">
    <h1 class="gap-below">手机端</h1>
    <LoadState :load="load" :rows="4">
      <template #default="{ data }">
        <p v-if="!data.field.startsWith('https:')" class="card" role="status">
          本系统目前仅限在服务器本机打开，手机无法连接。请系统管理员按<RouterLink to="/manual/install">安装手册</RouterLink>对单位网络开放。
        </p>
        <div v-else class="codes">
          <section v-if="data.fingerprint" class="card">
            <h2>首次使用：信任证书</h2>
            <p>手机连接本机所在的网络，用系统浏览器扫码，按页面步骤操作。</p>
            <div v-if="data.guides[0]" class="sign"><Code :text="data.guides[0]" label="安装指引的二维码" /></div>
            <p v-else role="status">服务器未连接网络，手机无法连接。</p>
            <p v-for="guide in data.guides" :key="guide" class="address">{{ guide }}</p>
            <p>安装时手机显示的 SHA-256 指纹应为：</p>
            <p class="address print">{{ data.fingerprint }}</p>
          </section>
          <section class="card">
            <h2>打开现场执法</h2>
            <p>用系统浏览器扫码，登录后选择“添加到主屏幕”。</p>
            <div class="sign"><Code :text="data.field" label="现场执法的二维码" /></div>
            <p class="address">{{ data.field }}</p>
          </section>
        </div>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.phone { max-width: 960px; }
.codes { display: flex; flex-wrap: wrap; gap: var(--gap-4); }
.codes section { flex: 0 1 460px; }
.sign { max-width: 240px; margin: 0 auto; }
.address { font-family: var(--mono); text-align: center; overflow-wrap: anywhere; }
.print { max-width: 48ch; margin-inline: auto; }
</style>
